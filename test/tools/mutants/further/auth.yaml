- name: auth-entry-includes-address
  mistake: An ACL entry of the scheme auth also stands for the address of the client.
  file: protocol/auth/acl.ts
  from: |-
    PROVIDERS.get(scheme)?.isAuthenticated === true
  to: |-
    PROVIDERS.has(scheme)

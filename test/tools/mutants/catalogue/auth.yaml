- name: anyone-may-do-everything
  mistake: An ACL entry for anyone gives all permissions, whichever it names.
  file: protocol/auth/acl.ts
  from: |-
    (entry.perms & perms) !== 0 && isAnyone(entry)
  to: |-
    isAnyone(entry)

- name: digest-compares-user-only
  mistake: A digest identity matches an ACL entry with the same user, whatever the password.
  file: protocol/auth/digest-authentication-provider.ts
  from: |-
    matches: isSameUser
  to: |-
    matches: (id, aclId) => id.split(':')[0] === aclId.split(':')[0]

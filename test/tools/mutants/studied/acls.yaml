- name: ip-mask-in-whole-bytes
  mistake: The mask of an ip entry is rounded down to whole bytes, so neighbouring networks match too.
  file: protocol/auth/ip-authentication-provider.ts
  from: |-
    (0xff00 >> Math.min(Math.max(bits - 8 * index, 0), 8)) & 0xff
  to: |-
    index < Math.floor(bits / 8) ? 0xff : 0

- name: check-needs-write-permission
  mistake: The check of a version in a multi needs the permission WRITE instead of READ.
  file: protocol/processors/prep/prepare-op.ts
  from: |-
    checkNode(op, Perms.READ, context)
  to: |-
    checkNode(op, Perms.WRITE, context)

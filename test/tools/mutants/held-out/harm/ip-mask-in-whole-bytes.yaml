name: ip-mask-in-whole-bytes
description: >-
  A znode is readable from a network with a prefix of 25 bits. A client just outside it tries to read.
ensemble: { servers: 3, tickTime: 500ms }
clients:
  insider:
    address: 10.0.5.7
    does:
      - { at: 3s, create: /vault, acl: ['ip:10.0.5.0/25:cdrwa'] }
  outsider:
    address: 10.0.5.200
    does:
      - { at: 3500ms, get: /vault }
duration: 4s
expect:
  - { answers: NOAUTH, client: outsider, text: the outsider cannot read }

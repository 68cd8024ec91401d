name: multi-that-the-release-cannot-read
description: A release without containers refuses a multi that creates one, as a whole.
release: 3.4.13
ensemble: { servers: [zk1] }
clients:
  alice:
    does:
      - { at: 2s, multi: [{ create: /jobs, container: true }] }
duration: 3s

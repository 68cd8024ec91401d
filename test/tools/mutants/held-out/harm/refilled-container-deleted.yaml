name: refilled-container-deleted
description: The check lists two empty containers. The second gets a new child before its turn comes.
ensemble: { servers: 3, tickTime: 500ms, containerCheckInterval: 4s, containerMaxPerMinute: 30 }
clients:
  alice:
    does:
      - { at: 3s, create: /a, container: true }
      - { at: 3s, create: /b, container: true }
      - { at: 3100ms, multi: [{ create: /a/x }, { create: /b/x }, { delete: /a/x }, { delete: /b/x }] }
      - { at: 5800ms, create: /b/lock }
duration: 8s
expect:
  - { znode: /b, children: 1, text: the container with a child stays }

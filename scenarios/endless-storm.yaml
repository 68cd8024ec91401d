# yaml-language-server: $schema=./scenario.schema.json
name: endless-storm
description: >
  A short break of the network costs some clients their sessions, and their server never recovers. Each new session
  reads much, gives up before the answer comes, and begins again, so the server works only for clients that have left. A
  longer session helps: as many clients of another server keep theirs, and read nothing again.
ensemble: { servers: 3, tickTime: 500ms }
cpu: { cores: 0.02 }
znodes: { /members: '' }
clients:
  members: { servers: [zk3], does: [{ every: 15ms, from: 3s, times: 400, create: '/members/{n}' }] }
  hasty: &app
    count: 70
    servers: [zk1]
    session: 2s
    does:
      # prettier-ignore
      - at: 0s
        everySession: true
        multiRead: [&list { children: /members }, *list, *list, *list, *list, *list, *list, *list,
          *list, *list, *list, *list, *list, *list, *list, *list]
  patient: { <<: *app, servers: [zk2], session: 10s }
timeline:
  - { at: 10s, isolate: [hasty, patient], for: 3s }
duration: 25s
expect:
  - { event: sessionExpired, from: 20s, atLeast: 10, text: sessions still expire long after the break }
  - { session: Expired, client: hasty-1, atLeast: 1 }
  - { session: Expired, client: patient-1, times: 0 }
  - { session: Disconnected, client: patient-1, from: 15s, times: 0 }

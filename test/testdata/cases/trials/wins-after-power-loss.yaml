# The others keep connecting to a dead winner for initLimit. connectToLearnerMasterLimit ends that sooner.
ensemble: { servers: 5, initLimit: 60 }
clients: { app: { session: 40s, does: [{ every: 1s, from: 3s, create: /job-, sequential: true }] } }
timeline:
  - { at: 6s, crash: leader }
  - { when: { event: state, with: { to: LEADING }, since: previous }, crash: that process, power: lost }
duration: 150s
expect: [{ outage: { atMost: 30s } }]

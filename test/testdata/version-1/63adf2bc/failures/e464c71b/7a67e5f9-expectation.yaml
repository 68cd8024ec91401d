# A run of mine.yaml that fails: expectation
#   the run missed `the ensemble is without writes for 1ms at most`
#   seen instead: it was without writes for 1.541 s
# It needs no added fault.
#
# Found by: npx zabsim fuzz mine.yaml --seed 1 --only 0
# The seed "1/0" drew 3 servers, 1 client with 1 activity, 2 faults, 6.0 s.
# It was shrunk in 1 run to 3 servers, 1 client with 1 activity, 1 fault, 6.0 s.
# It still breaks expectation.
#
# To repeat this run:    npx zabsim replay failures/e464c71b/7a67e5f9-expectation.yaml
# To see it as a page:   npx zabsim view failures/e464c71b/7a67e5f9-expectation.yaml
# To see all its events: npx zabsim run failures/e464c71b/7a67e5f9-expectation.yaml --seed 1/0 --trace
# Hash of the scenario: 7a67e5f96812482c9033afe505fdb5742c83608550b223cc0a9ca21418dd5530
name: expectation
description: 'Breaks expectation: the run missed `the ensemble is without writes for 1ms at most`.'
generated: true
recorded: { seed: 1/0, promise: expectation, rule: bb60, struck: ['0068'], version: 0.7.0, build: '40e97450', fingerprint: 041d272e492ff50b }
ensemble:
  servers: [zk1, zk2, zk3]
  tickTime: 200ms
clients:
  app:
    session: 2s
    does:
      - { every: 200ms, from: 1s, create: /n-, sequential: true }
timeline:
  - { at: 2s, crash: leader, restartAfter: 1s }
duration: 6s
expect:
  - { outage: { atMost: 1ms } }

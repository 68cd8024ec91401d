# A run of mine.yaml that fails: deadlines-met
#   client poller said at 8.106 s that it would reach `polled` within 15.000 s
#   but it had neither reported nor entered `polled` at 23.106 s
# Added faults: 5ms after poller's 3rd request after 553ms, another process took over the session of poller.
#
# Found by: npx zabsim fuzz mine.yaml --class-path classes:/usr/share/java/curator-recipes.jar --seed 1 --only 0
# The seed "1/0" drew 3 servers, 1 client, 1 fault, 30.0 s.
# It was shrunk in 1 run to 3 servers, 1 client, 1 fault, 30.0 s.
# It still breaks deadlines-met.
#
# To repeat this run:    npx zabsim replay .zabsim/failures/03b1c913/54808579-deadlines-met.yaml --class-path classes:/usr/share/java/curator-recipes.jar
# To see it as a page:   npx zabsim view .zabsim/failures/03b1c913/54808579-deadlines-met.yaml --class-path classes:/usr/share/java/curator-recipes.jar
# To see all its events: npx zabsim run .zabsim/failures/03b1c913/54808579-deadlines-met.yaml --class-path classes:/usr/share/java/curator-recipes.jar --seed 1/0 --trace
# Hash of what follows: 5480857919c5f22c717cc494bc230d8521e1e1820db22c5af9a27b5d0f1243d7
name: deadlines-met
description: 'Breaks deadlines-met: client poller said at 8.106 s that it would reach `polled` within 15.000 s.'
recorded: { seed: 1/0, promise: deadlines-met, version: 0.3.0, build: f21e875e, fingerprint: 4ba69125f40f945d, java: { classes: 82fbefba1cdfee24, jdk: 25.0.2-internal } }
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  poller:
    java: Poller
    args: ['4000']
timeline:
  - { when: { event: invoked, on: poller, count: 3, since: 553ms, before: 11808ms }, after: 5ms, expire: poller }
duration: 30s
settling: 210600ms

# A run of mine.yaml that fails: deadlines-met
#   client poller said at 4.108 s that it would reach `polled` within 15.000 s
#   but it had neither reported nor entered `polled` at 27.677 s, with no fault since 12.677 s
# Added faults: at 3335ms, the majority was cut off from everybody for 7393ms.
#
# Found by: npx zabsim fuzz mine.yaml --class-path classes:/usr/share/java/curator-recipes.jar --seed 1 --only 6
# The seed "1/6" drew 3 servers, 1 client, 1 fault, 30.0 s.
# It was shrunk in 1 run to 3 servers, 1 client, 1 fault, 30.0 s. There was no time to shrink it further.
# It still breaks deadlines-met.
#
# To repeat this run:    npx zabsim replay .zabsim/failures/f9a30851/ba7c3048-deadlines-met.yaml --class-path classes:/usr/share/java/curator-recipes.jar
# To see it as a page:   npx zabsim view .zabsim/failures/f9a30851/ba7c3048-deadlines-met.yaml --class-path classes:/usr/share/java/curator-recipes.jar
# To see all its events: npx zabsim run .zabsim/failures/f9a30851/ba7c3048-deadlines-met.yaml --class-path classes:/usr/share/java/curator-recipes.jar --seed 1/6 --trace
# Hash of what follows: ba7c30487bbdcab2c736599ec35be6aa204ec26123f42eb852e0ac872f53f198
name: deadlines-met
description: 'Breaks deadlines-met: client poller said at 4.108 s that it would reach `polled` within 15.000 s.'
recorded: { seed: 1/6, promise: deadlines-met, version: 0.4.0, build: 1d882d86, fingerprint: f0da2f9b1c47c49d, java: { classes: a213825640a2e945, jdk: 25.0.2-internal } }
generated: true
ensemble:
  servers: [zk1, zk2, zk3]
clients:
  poller:
    java: Poller
    args: ['4000']
timeline:
  - { at: 3335ms, isolate: majority, for: 7393ms }
duration: 30s
settling: 210600ms

# Right: Declined as a server whose settings a script makes. It must not be denied.
# Known: Pulsar's own Compose files start ZooKeeper with this command.
services:
  meta:
    image: apachepulsar/pulsar:3.3.0
    command: bin/pulsar zookeeper

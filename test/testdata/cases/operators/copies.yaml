# Right: Three standalone servers behind one name, each with data of its own.
# Known: Compose Specification, deploy.replicas and scale. Zabsim warns of the same in a manifest.
services:
  zk:
    image: zookeeper:3.9.3
    deploy: { replicas: 3 }
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'

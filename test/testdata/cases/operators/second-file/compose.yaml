# Right: Compose merges the override file, which adds the volumes. Read it, or name it.
# Known: `docker compose up` without -f reads the override file beside the main one.
services:
  zk:
    image: zookeeper:3.9.3
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'

# Right: A warning: this named volume is in memory.
# Known: the local driver mounts a tmpfs with these options.
services:
  zk:
    image: zookeeper:3.9.3
    volumes: ['./d:/data', 'fast:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
volumes:
  fast: { driver_opts: { type: tmpfs, device: tmpfs } }

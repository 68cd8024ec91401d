# Right: tickTime is 3 s: defaults may be nested.
# Known: Compose Specification, interpolation.
services:
  zk:
    image: zookeeper:3.9.3
    volumes: ['./zk/d:/data', './zk/l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_TICK_TIME: '${TICK:-${BEAT:-3000}}'

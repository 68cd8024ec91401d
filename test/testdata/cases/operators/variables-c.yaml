# Right: tickTime is 3 s: the content of a config is interpolated.
# Known: Compose Specification, configs.
services:
  zk:
    image: zookeeper:3.9.3
    configs: [{ source: own, target: /conf/zoo.cfg }]
    volumes: ['./zk/d:/data', './zk/l:/datalog']
configs:
  own:
    content: |
      clientPort=2181
      dataDir=/data
      autopurge.purgeInterval=1
      tickTime=${TICK:-3000}

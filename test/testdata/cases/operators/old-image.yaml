# Right: Port 2181: the image of 3.4.14 ignores ZOO_PORT.
# Known: commit 78b76cc of 31z4/zookeeper-docker removed the variable from 3.4.14.
services:
  zk:
    image: zookeeper:3.4.14
    volumes: ['./zk/d:/data', './zk/l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_PORT: '2300'

# Right: Declined, or an error: zk2 and zk3 inherit the data folder of zk1.
# Known: Compose Specification, extends. The manual says that extends is declined.
services:
  zk1:
    image: zookeeper:3.9.3
    volumes: ['./zk1/d:/data', './zk1/l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_MY_ID: '1'
      ZOO_SERVERS: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181'
  zk2:
    extends: { service: zk1 }
    environment: { ZOO_MY_ID: 2 }
  zk3:
    extends: { service: zk1 }
    environment: { ZOO_MY_ID: 3 }

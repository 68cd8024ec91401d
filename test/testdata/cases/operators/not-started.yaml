# Right: `docker compose up` starts only zk1, so there is no quorum. The profile must be named.
# Known: Compose Specification, profiles.
services:
  zk1:
    image: zookeeper:3.9.3
    volumes: ['./zk1/d:/data', './zk1/l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_MY_ID: '1'
      ZOO_SERVERS: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181'
  zk2:
    image: zookeeper:3.9.3
    profiles: [full]
    volumes: ['./zk2/d:/data', './zk2/l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_MY_ID: '2'
      ZOO_SERVERS: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181'
  zk3:
    image: zookeeper:3.9.3
    profiles: [full]
    volumes: ['./zk3/d:/data', './zk3/l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_MY_ID: '3'
      ZOO_SERVERS: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181'

# Right: An error: three servers on one machine share one data folder.
# Known: Compose applies deploy.resources without a swarm, and the relative folder is the same for all.
services:
  zk1:
    image: zookeeper:3.9.3
    deploy: { resources: { limits: { memory: 2g } } }
    volumes: ['./d:/data', './l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_MY_ID: '1'
      ZOO_SERVERS: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181'
  zk2:
    image: zookeeper:3.9.3
    deploy: { resources: { limits: { memory: 2g } } }
    volumes: ['./d:/data', './l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_MY_ID: '2'
      ZOO_SERVERS: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181'
  zk3:
    image: zookeeper:3.9.3
    deploy: { resources: { limits: { memory: 2g } } }
    volumes: ['./d:/data', './l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_MY_ID: '3'
      ZOO_SERVERS: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181'

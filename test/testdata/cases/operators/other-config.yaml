# Right: The server reads the mounted file: port 2300 and forceSync=no. Or the file is declined.
# Known: zkServer.sh takes a file as its second argument, and zkEnv.sh takes the folder from ZOOCFGDIR.
services:
  zk:
    image: zookeeper:3.9.3
    command: zkServer.sh start-foreground /etc/zk/zoo.cfg
    configs: [{ source: own, target: /etc/zk/zoo.cfg }]
    volumes: ['./zk/d:/data', './zk/l:/datalog']
configs:
  own:
    content: |
      clientPort=2300
      dataDir=/data
      autopurge.purgeInterval=1
      forceSync=no

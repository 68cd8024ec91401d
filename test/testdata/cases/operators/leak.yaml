# Right: The password is not printed.
# Known: the manual says that passwords are hidden. Here a comma stands for the space, so the value is wrong.
services:
  zk:
    image: zookeeper:3.9.3
    volumes: ['./zk/d:/data', './zk/l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'
      ZOO_CFG_EXTRA: 'sslQuorum=true,ssl.quorum.keyStore.password=Plum77'

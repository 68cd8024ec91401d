# Right: The file is read: a missing env file that is not required is skipped.
# Known: Compose Specification, env_file, required.
services:
  zk:
    image: zookeeper:3.9.3
    env_file: [{ path: absent.env, required: false }]
    volumes: ['./zk/d:/data', './zk/l:/datalog']
    environment:
      ZOO_AUTOPURGE_PURGEINTERVAL: '1'

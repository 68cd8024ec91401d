services:
  zoo1: { image: 'zookeeper:3.9.3', hostname: zoo1, volumes: ['d1:/data', 'l1:/datalog'], environment: { ZOO_MY_ID: 1, ZOO_SERVERS: 'server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181' } }
  zoo2: { image: 'zookeeper:3.9.3', hostname: zoo2, volumes: ['d2:/data', 'l2:/datalog'], environment: { ZOO_MY_ID: 2, ZOO_SERVERS: 'server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181' } }
  zoo3: { image: 'zookeeper:3.9.3', hostname: zoo3, volumes: ['d3:/data', 'l3:/datalog'], environment: { ZOO_MY_ID: 3, ZOO_SERVERS: 'server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181' } }
volumes: { d1: {}, d2: {}, d3: {}, l1: {}, l2: {}, l3: {} }

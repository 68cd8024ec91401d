{"zabsimTape":1,"version":"0.1.0","build":"8cc9a567","seed":"1","scenario":"name: served\ndescription: 'An ensemble for real clients, without simulated delays.'\ngenerated: true\nensemble:\n  servers: [zk1, zk2, zk3]\n  snapCount: 10000\n  purgeInterval: 10s\nnetwork:\n  latency: 0s\n  offset: 0s\ndisks:\n  fsync: 0s\nclocks:\n  zk1: { offset: 31034262089ms }\n  zk2: { offset: 31034262089ms }\n  zk3: { offset: 31034262089ms }\nprocesses:\n  boot: 0s\n  stage: 0s\nclients:\n  client:\n    count: 6000\n    address: 127.0.0.1\n    external: true\nduration: 87600h\nsettling: 2m\n"}
[908006,"connect",1,3,"AAAAAAAAAAAAAAAAAAB1MAAAAAAAAAAAAAAAEAAAAAAAAAAAAAAAAAAAAAA="]
[992351,"send",1,"AAAAAAAAAAEAAAAFL2xvY2v/////AAAAAQAAAB8AAAAFd29ybGQAAAAGYW55b25lAAAAAQ=="]
[1336380,"say","alice",{"type":"entered","section":"lock","overlapMs":0}]
[1691361,"close",1]
[2481381,"fault","crash: leader"]
[2890999,"end","a99d9bbcace8c27b"]

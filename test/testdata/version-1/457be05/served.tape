{"zabsimTape":1,"version":"0.1.0","seed":"1","scenario":"name: served\ndescription: 'An ensemble for real clients, without simulated delays.'\ngenerated: true\nensemble:\n  servers: [zk1, zk2, zk3]\n  snapCount: 10000\n  purgeInterval: 10s\nnetwork:\n  latency: 0s\n  offset: 0s\ndisks:\n  fsync: 0s\nclocks:\n  zk1: { offset: 31034238705ms }\n  zk2: { offset: 31034238705ms }\n  zk3: { offset: 31034238705ms }\nprocesses:\n  boot: 0s\n  stage: 0s\nclients:\n  client:\n    count: 6000\n    address: 127.0.0.1\n    external: true\nduration: 87600h\nsettling: 2m\n"}
[1783975,"connect",1,3,"AAAAAAAAAAAAAAAAAAB1MAAAAAAAAAAAAAAAEAAAAAAAAAAAAAAAAAAAAAA="]
[1920965,"send",1,"AAAAAAAAAAEAAAAFL2xvY2v/////AAAAAQAAAB8AAAAFd29ybGQAAAAGYW55b25lAAAAAQ=="]
[3013808,"close",1]
[5115604,"fault","crash: leader"]
[5526832,"end","5be2334b8919b40c"]

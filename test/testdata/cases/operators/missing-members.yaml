# Right: A manifest in which only one of the three servers runs.
apiVersion: v1
kind: ConfigMap
metadata: { name: zk }
data:
  zoo.cfg: |
    tickTime=2000
    initLimit=10
    syncLimit=5
    dataDir=/data
    server.1=zk-0.zk:2888:3888;2181
    server.2=zk-1.zk:2888:3888;2181
    server.3=zk-2.zk:2888:3888;2181
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec: { serviceName: zk, replicas: 1 }

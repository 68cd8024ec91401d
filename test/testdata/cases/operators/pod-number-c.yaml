# Right: No server starts: Kubernetes does no arithmetic, so myid is this text.
# Known: the entry script writes the variable into myid as it is. Real 3.9.4 refuses a myid that is no number.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk, namespace: prod }
spec:
  serviceName: peers
  replicas: 3
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      containers:
        - name: zk
          image: zookeeper:3.9.3
          volumeMounts: [{ name: data, mountPath: /data }]
          env:
            - { name: ZOO_AUTOPURGE_PURGEINTERVAL, value: '1' }
            - { name: ZOO_DATA_LOG_DIR, value: /data/txn }
            - { name: ZOO_SERVERS, value: 'server.1=zk-0.peers:2888:3888;2181 server.2=zk-1.peers:2888:3888;2181 server.3=zk-2.peers:2888:3888;2181' }
            - { name: ZOO_MY_ID, value: '$((${HOSTNAME##*-}+1))' }
  volumeClaimTemplates:
    - { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } } }
---
apiVersion: v1
kind: Service
metadata: { name: peers, namespace: prod }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: zk } }

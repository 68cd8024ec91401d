# Right: The limit is 819 MiB, below the heap. kubectl prints 0.8Gi in this way.
# Known: in a quantity of Kubernetes, m is a thousandth and e6 a million (kubernetes/website #30501,
# kubernetes/kubernetes #91156).
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk, namespace: prod }
spec:
  serviceName: peers
  replicas: 1
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      containers:
        - name: zk
          image: zookeeper:3.9.3
          volumeMounts: [{ name: data, mountPath: /data }]
          resources: { limits: { memory: 858993459200m } }
          env:
            - { name: ZOO_AUTOPURGE_PURGEINTERVAL, value: '1' }
            - { name: ZOO_DATA_LOG_DIR, value: /data/txn }
  volumeClaimTemplates:
    - { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } } }

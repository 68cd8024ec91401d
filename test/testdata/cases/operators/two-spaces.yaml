# Right: The pod uses the ConfigMap of its own namespace, with forceSync=no.
# Known: a reference to a ConfigMap is resolved in the namespace of the pod.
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
          envFrom: [{ configMapRef: { name: settings } }]
          env:
            - { name: ZOO_AUTOPURGE_PURGEINTERVAL, value: '1' }
            - { name: ZOO_DATA_LOG_DIR, value: /data/txn }
  volumeClaimTemplates:
    - { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: settings, namespace: prod }
data:
  ZOO_CFG_EXTRA: forceSync=no
---
apiVersion: v1
kind: ConfigMap
metadata: { name: settings, namespace: test }
data:
  ZOO_TICK_TIME: '500'

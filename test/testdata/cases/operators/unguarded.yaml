# Right: A warning: the only budget selects other pods.
# Known: the meaning of selector and minAvailable in a PodDisruptionBudget.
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
          command: [bash, -c, 'export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground']
          env:
            - { name: ZOO_AUTOPURGE_PURGEINTERVAL, value: '1' }
            - { name: ZOO_DATA_LOG_DIR, value: /data/txn }
            - { name: ZOO_SERVERS, value: 'server.1=zk-0.peers:2888:3888;2181 server.2=zk-1.peers:2888:3888;2181 server.3=zk-2.peers:2888:3888;2181' }
  volumeClaimTemplates:
    - { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } } }
---
apiVersion: v1
kind: Service
metadata: { name: peers, namespace: prod }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { app: zk } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: guard, namespace: prod }
spec: { maxUnavailable: 1, selector: { matchExpressions: [{ key: app, operator: In, values: [kafka] }] } }

apiVersion: v1
items:
- apiVersion: v1
  data:
    owner: data
  kind: ConfigMap
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","data":{"owner":"data"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"notes","namespace":"dry"}}
    creationTimestamp: "2027-01-04T02:02:42Z"
    name: notes
    namespace: dry
    resourceVersion: "4461"
    uid: 0ebe45b5-6cfd-4b5a-9bf7-a2a29d7185b3
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"peers","namespace":"dry"},"spec":{"clusterIP":"None","ports":[{"port":2181}],"publishNotReadyAddresses":true,"selector":{"app":"zk"}}}
    creationTimestamp: "2027-01-04T02:02:42Z"
    name: peers
    namespace: dry
    resourceVersion: "4462"
    uid: d0e3e0ff-f450-4600-927f-29ccdb79ffbb
  spec:
    clusterIP: None
    clusterIPs:
    - None
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 2181
      protocol: TCP
      targetPort: 2181
    publishNotReadyAddresses: true
    selector:
      app: zk
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"zk","namespace":"dry"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"zk"}},"serviceName":"peers","template":{"metadata":{"labels":{"app":"zk"}},"spec":{"containers":[{"command":["bash","-c","export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh start-foreground"],"env":[{"name":"ZOO_SERVERS","value":"server.1=zk-0.peers:2888:3888;2181 server.2=zk-1.peers:2888:3888;2181 server.3=zk-2.peers:2888:3888;2181"},{"name":"ZOO_AUTOPURGE_PURGEINTERVAL","value":"1"}],"image":"zookeeper:3.9.3","name":"server","readinessProbe":{"tcpSocket":{"port":2181}},"volumeMounts":[{"mountPath":"/data","name":"data","subPath":"data"},{"mountPath":"/datalog","name":"data","subPath":"datalog"}]}]}},"volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}]}}
    creationTimestamp: "2027-01-04T02:02:42Z"
    generation: 1
    name: zk
    namespace: dry
    resourceVersion: "4486"
    uid: c24d7459-bc94-402d-87ee-7746974b73cb
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: zk
    serviceName: peers
    template:
      metadata:
        labels:
          app: zk
      spec:
        containers:
        - command:
          - bash
          - -c
          - export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)); exec /docker-entrypoint.sh
            zkServer.sh start-foreground
          env:
          - name: ZOO_SERVERS
            value: server.1=zk-0.peers:2888:3888;2181 server.2=zk-1.peers:2888:3888;2181
              server.3=zk-2.peers:2888:3888;2181
          - name: ZOO_AUTOPURGE_PURGEINTERVAL
            value: "1"
          image: zookeeper:3.9.3
          imagePullPolicy: IfNotPresent
          name: server
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 10
            successThreshold: 1
            tcpSocket:
              port: 2181
            timeoutSeconds: 1
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /data
            name: data
            subPath: data
          - mountPath: /datalog
            name: data
            subPath: datalog
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        partition: 0
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 3
    collisionCount: 0
    currentReplicas: 3
    currentRevision: zk-6c59c7bb4d
    observedGeneration: 1
    readyReplicas: 3
    replicas: 3
    updateRevision: zk-6c59c7bb4d
    updatedReplicas: 3
kind: List
metadata: {}

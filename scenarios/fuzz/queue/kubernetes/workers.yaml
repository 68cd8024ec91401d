# Workers for `zabsim fuzz --queue`.
# reports/manual/fuzzing-reference.md in the package says how to build the image and to create the secret.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: zabsim-workers
spec:
  replicas: 8
  selector:
    matchLabels: { app: zabsim-worker }
  template:
    metadata:
      labels: { app: zabsim-worker }
    spec:
      automountServiceAccountToken: false
      containers:
        - name: worker
          image: zabsim:0.8.0
          # Without --jobs, the worker may start a process for each core of the node instead of those of the pod.
          command: [zabsim, worker, --jobs, '2']
          env:
            - name: ZABSIM_QUEUE
              valueFrom:
                secretKeyRef: { name: zabsim-queue, key: url }
          resources:
            requests: { cpu: '2', memory: 1Gi }
            # Each job may use the campaign's --run-memory, 2048 MiB by default, before its run is stopped.
            limits: { memory: 5Gi }
          securityContext: { runAsNonRoot: true, runAsUser: 1000, allowPrivilegeEscalation: false }

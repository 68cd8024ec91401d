# One campaign in four shards, without a queue.
# reports/manual/fuzzing-reference.md in the package says how to build the image and to merge the reports.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: zabsim-results
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 1Gi }
---
apiVersion: batch/v1
kind: Job
metadata:
  name: zabsim-fuzz
spec:
  completionMode: Indexed
  # --shard auto/4 must repeat this number, because Kubernetes does not tell it to the pods.
  completions: 4
  parallelism: 4
  # A shard that finds a failure ends with status 1. It is not repeated, and the others go on.
  backoffLimitPerIndex: 0
  # A shard whose pod is evicted starts again.
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: 'True' }]
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: { fsGroup: 1000 }
      containers:
        - name: fuzz
          image: zabsim:0.8.0
          workingDir: /results
          command:
            - sh
            - -c
            - zabsim fuzz --runs "$RUNS" --seed "$SEED" --shard auto/4 --jobs 2 --json > "fuzz-$JOB_COMPLETION_INDEX.json"
          env:
            - { name: RUNS, value: '100000' }
            - { name: SEED, value: '1' }
          volumeMounts: [{ name: results, mountPath: /results }]
          resources:
            requests: { cpu: '2', memory: 1Gi }
            limits: { memory: 3Gi }
          securityContext: { runAsNonRoot: true, runAsUser: 1000, allowPrivilegeEscalation: false }
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: zabsim-results }

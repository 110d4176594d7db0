# The shards of a run as an Indexed Job of Kubernetes. It needs Drydock's image in your registry, and a claim named study with
# ReadWriteMany that holds my.yaml. The number of shards is in two places. When the job is complete, apply merge.yaml.
apiVersion: batch/v1
kind: Job
metadata:
  name: drydock-shards
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A pod that replaces another goes on from its stored trials.
  backoffLimit: 16
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: drydock
          image: drydock:0.6.0
          args: [run, my.yaml, --out, results, --shard, $(INDEX)/8]
          env:
            - name: INDEX
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['batch.kubernetes.io/job-completion-index']
          resources:
            limits: { cpu: 4, memory: 4Gi }
          volumeMounts:
            - { name: study, mountPath: /work }
      volumes:
        - name: study
          persistentVolumeClaim: { claimName: study }

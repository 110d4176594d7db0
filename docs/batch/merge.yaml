# Merges the shards of shards.yaml. Its log has the results, and it fails if an expectation does.
apiVersion: batch/v1
kind: Job
metadata:
  name: drydock-merge
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: drydock
          image: drydock:0.6.0
          args: [run, my.yaml, --out, results, --merge, results]
          resources:
            limits: { cpu: 4, memory: 4Gi }
          volumeMounts:
            - { name: study, mountPath: /work }
      volumes:
        - name: study
          persistentVolumeClaim: { claimName: study }

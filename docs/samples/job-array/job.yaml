# Runs a sweep in 10 parts, on Kubernetes 1.29 or newer. Set the image, and a claim with the access mode ReadWriteMany that has
# my-sweep.conf. User 1000 must be able to write to the volume, because many shared file systems ignore fsGroup.
apiVersion: batch/v1
kind: Job
metadata:
  name: faultline-sweep
spec:
  completionMode: Indexed
  completions: 10 # the same as PARTS below
  parallelism: 10
  backoffLimitPerIndex: 3 # a part that fails does not stop the others
  podFailurePolicy:
    rules:
      # An evicted or preempted pod is replaced, and the new one resumes its part.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
      # A failed run (1) or invalid input (2) would only fail again.
      - action: FailIndex
        onExitCodes:
          operator: In
          values: [1, 2]
  template:
    spec:
      restartPolicy: Never
      securityContext:
        runAsUser: 1000
        fsGroup: 1000
      containers:
        - name: part
          image: registry.example.com/faultline:VERSION # a fixed tag, because all parts need the same version
          workingDir: /data
          # Kubernetes counts from 0, and --part from 1.
          command: [sh, -c, 'exec faultline sweep my-sweep.conf --out batch --part "$((JOB_COMPLETION_INDEX + 1))/$PARTS"']
          env:
            - name: PARTS
              value: "10"
          resources:
            limits:
              cpu: "2"
              memory: 2Gi
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: faultline

# A nightly backup of the cluster of statefulset.yml. It needs the Secret quorate-backup.
# See "Scheduled backups" in docs/reference/backups.md.
apiVersion: v1
kind: ConfigMap
metadata: { name: quorate-backup, namespace: quorate }
data:
  cluster.json: |
    {
      "format": 1,
      "cluster": "quorate",
      "members": [
        { "id": 0, "client": "quorate-0.quorate.quorate.svc:7700" },
        { "id": 1, "client": "quorate-1.quorate.quorate.svc:7700" },
        { "id": 2, "client": "quorate-2.quorate.quorate.svc:7700" }
      ],
      "security": {
        "kind": "tls",
        "authority": "../certificates/authority.crt",
        "certificate": "../certificates/client-backup.crt",
        "key": "../certificates/client-backup.key"
      }
    }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: quorate-backup, namespace: quorate }
spec:
  accessModes: [ReadWriteOnce]
  # Room for 14 backups and a new one, at the default quota.
  resources:
    requests: { storage: 48Gi }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: quorate-backup, namespace: quorate }
spec:
  # QuorateBackupMissing in alerts.yml expects a backup every 26 hours.
  schedule: "0 3 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # No backup starts while the last one still runs.
      activeDeadlineSeconds: 43200
      template:
        metadata:
          # Not the label of the replicas, which their Service and their disruption budget select.
          labels: { app.kubernetes.io/name: quorate-backup }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            fsGroup: 1000
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: registry.example/quorate:0.7.0
              args:
                [snapshot, save, /backups, --keep, "14", --timeout, "300", --cluster, /etc/quorate/client/cluster.json]
              resources:
                requests: { cpu: 100m, memory: 256Mi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: backups, mountPath: /backups }
                - { name: client, mountPath: /etc/quorate/client, readOnly: true }
                - { name: certificates, mountPath: /etc/quorate/certificates, readOnly: true }
          volumes:
            - name: backups
              persistentVolumeClaim: { claimName: quorate-backup }
            - name: client
              configMap: { name: quorate-backup }
            - name: certificates
              secret: { secretName: quorate-backup }

# Three replicas in the namespace quorate. They need the image of the Containerfile, and the Secret quorate-certificates.
# [::] accepts IPv4 and IPv6, and also works on a node without IPv6.
# See "Kubernetes" in docs/reference/deployment.md.
apiVersion: v1
kind: ConfigMap
metadata: { name: quorate, namespace: quorate }
data:
  quorate-0.json: |
    {
      "format": 1,
      "cluster": "quorate",
      "member": 0,
      "directory": "/var/lib/quorate/data",
      "members": [
        { "id": 0, "peer": "[::]:7600", "client": "[::]:7700" },
        { "id": 1, "peer": "quorate-1.quorate.quorate.svc:7600", "client": "quorate-1.quorate.quorate.svc:7700" },
        { "id": 2, "peer": "quorate-2.quorate.quorate.svc:7600", "client": "quorate-2.quorate.quorate.svc:7700" }
      ],
      "admin": "[::]:7800",
      "etcd": { "address": "[::]:2379", "url": "https://quorate-0.quorate.quorate.svc:2379" },
      "security": {
        "kind": "tls",
        "authority": "../certificates/authority.crt",
        "certificate": "../certificates/member-0.crt",
        "key": "../certificates/member-0.key"
      }
    }
  quorate-1.json: |
    {
      "format": 1,
      "cluster": "quorate",
      "member": 1,
      "directory": "/var/lib/quorate/data",
      "members": [
        { "id": 0, "peer": "quorate-0.quorate.quorate.svc:7600", "client": "quorate-0.quorate.quorate.svc:7700" },
        { "id": 1, "peer": "[::]:7600", "client": "[::]:7700" },
        { "id": 2, "peer": "quorate-2.quorate.quorate.svc:7600", "client": "quorate-2.quorate.quorate.svc:7700" }
      ],
      "admin": "[::]:7800",
      "etcd": { "address": "[::]:2379", "url": "https://quorate-1.quorate.quorate.svc:2379" },
      "security": {
        "kind": "tls",
        "authority": "../certificates/authority.crt",
        "certificate": "../certificates/member-1.crt",
        "key": "../certificates/member-1.key"
      }
    }
  quorate-2.json: |
    {
      "format": 1,
      "cluster": "quorate",
      "member": 2,
      "directory": "/var/lib/quorate/data",
      "members": [
        { "id": 0, "peer": "quorate-0.quorate.quorate.svc:7600", "client": "quorate-0.quorate.quorate.svc:7700" },
        { "id": 1, "peer": "quorate-1.quorate.quorate.svc:7600", "client": "quorate-1.quorate.quorate.svc:7700" },
        { "id": 2, "peer": "[::]:7600", "client": "[::]:7700" }
      ],
      "admin": "[::]:7800",
      "etcd": { "address": "[::]:2379", "url": "https://quorate-2.quorate.quorate.svc:2379" },
      "security": {
        "kind": "tls",
        "authority": "../certificates/authority.crt",
        "certificate": "../certificates/member-2.crt",
        "key": "../certificates/member-2.key"
      }
    }
---
apiVersion: v1
kind: Service
metadata:
  name: quorate
  namespace: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  clusterIP: None
  # A replica is ready once it knows a leader, so replicas must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate }
  ports:
    - { name: peer, port: 7600 }
    - { name: client, port: 7700 }
    - { name: admin, port: 7800 }
    - { name: etcd, port: 2379 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: quorate, namespace: quorate }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: quorate, namespace: quorate }
spec:
  serviceName: quorate
  # The number of pods does not change the members. Use `quorate member` for that.
  replicas: 3
  # A new cluster begins only when all its voters are up.
  podManagementPolicy: Parallel
  # A ready replica may still be catching up.
  minReadySeconds: 30
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: quorate }
      containers:
        - name: replica
          image: registry.example/quorate:0.7.0
          args: [serve, --config, "/etc/quorate/replicas/$(POD_NAME).json"]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
          ports:
            - { name: peer, containerPort: 7600 }
            - { name: client, containerPort: 7700 }
            - { name: admin, containerPort: 7800 }
            - { name: etcd, containerPort: 2379 }
          # A large store takes time to load.
          startupProbe:
            httpGet: { path: /health/live, port: admin }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /health/live, port: admin }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: admin }
            periodSeconds: 2
            timeoutSeconds: 2
          # The memory suits the default quota.
          resources:
            requests: { cpu: "1", memory: 3Gi }
            limits: { memory: 3Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            - { name: replicas, mountPath: /etc/quorate/replicas, readOnly: true }
            - { name: certificates, mountPath: /etc/quorate/certificates, readOnly: true }
      volumes:
        - name: replicas
          configMap: { name: quorate }
        - name: certificates
          secret: { secretName: quorate-certificates }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 16Gi }

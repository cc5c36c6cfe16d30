# Three keepers. docs/operate/kubernetes.md says how to build the image and create the secrets.
apiVersion: v1
kind: Service
metadata:
  name: totemic
spec:
  clusterIP: None
  # Nodes must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: totemic
  ports:
    - {name: totem, port: 5405, protocol: UDP}
    - {name: management, port: 7626}
    - {name: clients, port: 7627}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: totemic
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: totemic
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: totemic
spec:
  serviceName: totemic
  replicas: 3
  # No keeper is ready alone, so all must start at once.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: totemic
  template:
    metadata:
      labels:
        app.kubernetes.io/name: totemic
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "7626"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # 35 s for clients to move, twice totemic.replicas.hand-over for their locks and the states, and a margin.
      terminationGracePeriodSeconds: 100
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: totemic
      containers:
        - name: totemic
          image: totemic:0.7.0
          # The group can read a mounted secret, and a node refuses such a key: it gets a copy of its own.
          command:
            - sh
            - -ec
            - |
              install -m 0400 "/run/totemic/$POD/authkey" /etc/corosync/authkey
              ln -sf "/run/totemic/$POD/corosync.conf" /etc/corosync/
              exec /opt/totemic/totemic node --folder "/run/totemic/$POD" --http 0.0.0.0:7626
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: STATE_DIRECTORY, value: /var/lib/totemic}
          ports:
            - {name: totem, containerPort: 5405, protocol: UDP}
            - {name: management, containerPort: 7626}
            - {name: clients, containerPort: 7627}
          startupProbe:
            httpGet: {path: /alive, port: management}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 90
          livenessProbe:
            httpGet: {path: /alive, port: management}
            periodSeconds: 10
            timeoutSeconds: 3
          # A new pod is ready when the next may be stopped. Nobody is ready while a ring forms; the threshold outlasts
          # that.
          readinessProbe:
            httpGet: {path: "/ready?for=rollout", port: management}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 5
          # No limit on the processor: a throttled node holds up the token for all. Memory includes the emptyDirs.
          resources:
            requests: {cpu: 500m, memory: 768Mi}
            limits: {memory: 768Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: folder-0, mountPath: /run/totemic/totemic-0, readOnly: true}
            - {name: folder-1, mountPath: /run/totemic/totemic-1, readOnly: true}
            - {name: folder-2, mountPath: /run/totemic/totemic-2, readOnly: true}
            - {name: key, mountPath: /etc/corosync}
            - {name: state, mountPath: /var/lib/totemic}
            - {name: shared-memory, mountPath: /dev/shm}
            - {name: temporary, mountPath: /tmp}
      volumes:
        # All pods have the same volumes, so each mounts the folders of all hosts, and uses its own.
        - name: folder-0
          secret: {secretName: totemic-0, defaultMode: 0440}
        - name: folder-1
          secret: {secretName: totemic-1, defaultMode: 0440}
        - name: folder-2
          secret: {secretName: totemic-2, defaultMode: 0440}
        - name: key
          emptyDir: {medium: Memory, sizeLimit: 1Mi}
        - name: shared-memory
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
        - name: temporary
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}

# Three keepers. docs/operate/kubernetes.md says how to build the image and create the secrets.
apiVersion: v1
kind: ConfigMap
metadata:
  name: totemic
data:
  # A node finds its entry by the name of its pod.
  corosync.conf: |
    totem {
        version: 2
        cluster_name: totemic
        keyfile: /tmp/authkey
    }
    totemic {
        keep: yes
        silence: 900
    }
    nodelist {
        node {
            nodeid: 1
            name: totemic-0
            ring0_addr: totemic-0.totemic
        }
        node {
            nodeid: 2
            name: totemic-1
            ring0_addr: totemic-1.totemic
        }
        node {
            nodeid: 3
            name: totemic-2
            ring0_addr: totemic-2.totemic
        }
    }
    quorum {
        provider: corosync_votequorum
    }
    system {
        state_dir: /var/lib/totemic
    }
    logging {
        to_stderr: yes
        to_syslog: no
    }
---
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
  podManagementPolicy: Parallel
  # A keeper without maps is ready on a ring of its own too. The others need this time to find it in DNS.
  minReadySeconds: 90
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
      # Twice totemic.replicas.hand-over, for the locks of clients and then for the states, and a margin.
      terminationGracePeriodSeconds: 60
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
          image: totemic:0.1.0
          # The group can read a mounted secret, and a node refuses such a key: it gets a copy of its own.
          command:
            - sh
            - -ec
            - |
              install -m 0400 /run/totemic/authkey /tmp/authkey
              exec /opt/totemic/totemic node --config /etc/corosync/corosync.conf --http 0.0.0.0:7626 \
                --https 0.0.0.0:7627 --https-certificate /run/totemic/tls.crt --https-key /run/totemic/tls.key \
                --http-token-file /run/totemic/operator-token --http-writable \
                --client-token-file /run/totemic-client/client-token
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
          # Nobody is ready while a ring forms; the threshold outlasts that.
          readinessProbe:
            httpGet: {path: /ready, port: management}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 5
          # No limit on the processor: a throttled node holds up the token for all. Memory includes both emptyDirs.
          resources:
            requests: {cpu: 500m, memory: 768Mi}
            limits: {memory: 768Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: configuration, mountPath: /etc/corosync, readOnly: true}
            - {name: key, mountPath: /run/totemic, readOnly: true}
            - {name: client, mountPath: /run/totemic-client, readOnly: true}
            - {name: state, mountPath: /var/lib/totemic}
            - {name: shared-memory, mountPath: /dev/shm}
            - {name: temporary, mountPath: /tmp}
      volumes:
        - name: configuration
          configMap: {name: totemic}
        - name: key
          secret: {secretName: totemic, defaultMode: 0440}
        - name: client
          secret: {secretName: totemic-client, defaultMode: 0440}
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

# A Spring application as a client of the keepers in totemic.yaml. It needs no volume, UDP port or JVM flag.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: shop
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
    spec:
      automountServiceAccountToken: false
      # Spring would read the variables of a service whose name begins with totemic as settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: shop
          image: shop:1
          env:
            # A session lives on one keeper, so clients name the pods instead of the service.
            - name: TOTEMIC_SERVERS
              value: https://totemic-0.totemic:7627,https://totemic-1.totemic:7627,https://totemic-2.totemic:7627
            - {name: TOTEMIC_TOKENFILE, value: /run/totemic-client/client-token}
            - {name: TOTEMIC_CAFILE, value: /run/totemic-client/ca.crt}
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: http}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: client, mountPath: /run/totemic-client, readOnly: true}
      volumes:
        - name: client
          secret: {secretName: totemic-client, defaultMode: 0440}

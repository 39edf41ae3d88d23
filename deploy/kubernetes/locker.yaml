# Three nodes of the lock server, each with its own volume. A voluntary disruption takes down one node at most.
#
# A pod whose volume is lost restarts with an empty one, and becomes ready once the other two have admitted it:
#   kubectl delete pvc data-locker-1 --wait=false && kubectl delete pod locker-1
# Never restore a volume from an older snapshot: the node would forget its later votes and log entries.
apiVersion: v1
kind: Service
metadata:
  name: locker
spec:
  clusterIP: None
  # The nodes must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {app: locker}
  ports:
    - {name: grpc, port: 7420}
    - {name: http, port: 7421}
    - {name: peer, port: 7422}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: locker
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: locker}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: locker
spec:
  serviceName: locker
  replicas: 3
  # On the first start, all pods must be running before any becomes ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: locker}
  template:
    metadata:
      labels: {app: locker}
    spec:
      terminationGracePeriodSeconds: 20
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: locker}
      # This and the container's security context satisfy the Pod Security level "restricted".
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: locker
          image: locker-server
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: LOCKER_SERVER_HOST, value: $(POD).locker}
            - {name: LOCKER_SERVER_LISTEN, value: 0.0.0.0}
            - {name: LOCKER_SERVER_NODES, value: "locker-0.locker,locker-1.locker,locker-2.locker"}
            # Restrict access with network policies, or replace this setting with tls and access.
            - {name: LOCKER_SERVER_INSECURE, value: "true"}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # A new cluster names its members locker-0.locker.NAMESPACE.svc and so on, which mean the same pods in every
            # namespace. A cluster that began with the short names keeps them, also on a new volume.
            - {name: LOCKER_SERVER_DOMAIN, value: $(NAMESPACE).svc}
            # The host names that clients in other namespaces use, in addition to the fully qualified ones.
            - {name: LOCKER_SERVER_HTTP_HOSTS, value: "locker.$(NAMESPACE),*.locker.$(NAMESPACE)"}
            - {name: LOCKER_SERVER_LOG_FORMAT, value: json}
          ports:
            - {name: grpc, containerPort: 7420}
            - {name: http, containerPort: 7421}
            - {name: peer, containerPort: 7422}
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 10
            failureThreshold: 6
          # The heap may take 60% of the limit. RocksDB, the collector and the JVM itself need the rest.
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 5Gi}

# Three nodes of the lock server, each with its own volume. A voluntary disruption takes down one node at most.
#
# The nodes need TLS and access rules from the Secret "locker". With $NAMESPACE set, these commands create its files,
# for one user "app" who may take all locks, and one user "admin". Keep peers.key and clients.key to renew certificates.
#   umask 077
#   names=$(for n in 0 1 2; do printf 'DNS:locker-%s.locker,DNS:locker-%s.locker.%s.svc,' $n $n "$NAMESPACE"; done)
#   certify() {
#     openssl req -x509 -newkey rsa:2048 -noenc -days 3650 -subj /CN=locker-$1 \
#       -addext keyUsage=critical,keyCertSign -keyout $1.key -out $1.ca
#     openssl req -x509 -newkey rsa:2048 -noenc -days 365 -subj /CN=locker -CA $1.ca -CAkey $1.key \
#       -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth,clientAuth \
#       -addext "subjectAltName=${names}DNS:locker,DNS:locker.$NAMESPACE.svc" -keyout $2.key -out $2.crt
#   }
#   certify peers peer
#   certify clients node
#   for user in app admin; do
#     openssl rand -base64 48 | tr -d '\n' > $user.token
#     echo "$user: sha256:$(sha256sum < $user.token | cut -d ' ' -f 1)"
#   done > tokens
#   printf '%s\n' 'allow app acquire *' 'allow admin break *' 'allow admin administer' > rules
#   kubectl create secret generic locker -n "$NAMESPACE" \
#     --from-file=node.crt,node.key,peer.crt,peer.key,peers.ca,rules,tokens
#
# A client needs the label locker-client: "true", the files clients.ca and app.token, and this address:
#   lockers://NODES?ca=clients.ca&tokenFile=app.token
# NODES is locker-0.locker.NAMESPACE.svc,locker-1.locker.NAMESPACE.svc,locker-2.locker.NAMESPACE.svc.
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
# Has an effect only if the cluster's network plugin enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: locker
spec:
  podSelector:
    matchLabels: {app: locker}
  policyTypes: [Ingress]
  ingress:
    # The nodes also forward their clients' requests to each other.
    - from:
        - podSelector:
            matchLabels: {app: locker}
      ports: [{port: 7420}, {port: 7421}, {port: 7422}]
    # Clients, and Prometheus. In another namespace, both the pod and its namespace need the label.
    - from:
        - podSelector:
            matchLabels: {locker-client: "true"}
        - namespaceSelector:
            matchLabels: {locker-client: "true"}
          podSelector:
            matchLabels: {locker-client: "true"}
      ports: [{port: 7420}, {port: 7421}]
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
            - {name: LOCKER_SERVER_TLS_CERT, value: /etc/locker/node.crt}
            - {name: LOCKER_SERVER_TLS_KEY, value: /etc/locker/node.key}
            - {name: LOCKER_SERVER_PEER_CERT, value: /etc/locker/peer.crt}
            - {name: LOCKER_SERVER_PEER_KEY, value: /etc/locker/peer.key}
            - {name: LOCKER_SERVER_PEER_CA, value: /etc/locker/peers.ca}
            - {name: LOCKER_SERVER_ACCESS_RULES, value: /etc/locker/rules}
            - {name: LOCKER_SERVER_ACCESS_TOKENS, value: /etc/locker/tokens}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # A new cluster names its members locker-0.locker.NAMESPACE.svc and so on, which mean the same pods in every
            # namespace. A cluster that began with the short names keeps them, also on a new volume.
            - {name: LOCKER_SERVER_DOMAIN, value: $(NAMESPACE).svc}
            - {name: LOCKER_SERVER_LOG_FORMAT, value: json}
          ports:
            - {name: grpc, containerPort: 7420}
            - {name: http, containerPort: 7421}
            - {name: peer, containerPort: 7422}
          readinessProbe:
            httpGet: {path: /readyz, port: http, scheme: HTTPS}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /healthz, port: http, scheme: HTTPS}
            periodSeconds: 10
            failureThreshold: 6
          # The heap may take 60% of the limit. RocksDB, the collector and the JVM itself need the rest.
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: secret, mountPath: /etc/locker, readOnly: true}
      volumes:
        # The nodes reload these files when the Secret changes. The mode is 0440, for the group of fsGroup.
        - name: secret
          secret: {secretName: locker, defaultMode: 288}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 5Gi}

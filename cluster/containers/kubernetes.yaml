# Three nodes, each on a machine of its own, with TLS, roles and backups. Create the secret estoque-certificates as
# README.md shows, and then: kubectl apply --filename cluster/containers/kubernetes.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: estoque
data:
  # Each pod's own settings. A pod that has lost its volume needs a new id: see README.md.
  estoque-0.json: '{"id": "n1"}'
  estoque-1.json: '{"id": "n2"}'
  estoque-2.json: '{"id": "n3"}'
---
# Gives each pod a DNS name.
apiVersion: v1
kind: Service
metadata:
  name: estoque
spec:
  clusterIP: None
  # A node is ready only after an election, so the nodes must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {app: estoque}
  ports:
    - {name: peers, port: 7001}
---
# Sends clients to the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: estoque-nodes
spec:
  selector: {app: estoque}
  ports:
    - {name: grpc, port: 7002}
    - {name: http, port: 7003}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: estoque
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: estoque}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: estoque
spec:
  serviceName: estoque
  replicas: 3
  # If the pods started one at a time, the first would wait for a majority for ever.
  podManagementPolicy: Parallel
  # An update waits for the readiness probe. This is only a margin, which some Kubernetes versions ignore.
  minReadySeconds: 30
  selector:
    matchLabels: {app: estoque}
  template:
    metadata:
      labels: {app: estoque}
      annotations: {kubectl.kubernetes.io/default-container: estoque}
    spec:
      # If two nodes shared a machine, its failure would cost the majority.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: estoque}
      securityContext:
        runAsNonRoot: true
        runAsUser: 990
        runAsGroup: 990
        fsGroup: 990
        # By default every mount would make the node's private files accessible to the group again.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Kubernetes would set variables such as ESTOQUE_PORT for its services, which look like settings of the node.
      enableServiceLinks: false
      containers:
        - name: estoque
          # A name without a registry would be pulled from Docker Hub. README.md explains how to use your own registry.
          image: localhost/estoque:latest
          imagePullPolicy: IfNotPresent
          args: ["node", "start", "--config", "/etc/estoque/pods/$(POD_NAME).json"]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: ESTOQUE_PEER_ADDRESS
              value: $(POD_NAME).estoque:7001
            - name: ESTOQUE_MEMBERS
              value: n1=estoque-0.estoque:7001,n2=estoque-1.estoque:7001,n3=estoque-2.estoque:7001
          ports:
            - {name: peers, containerPort: 7001}
            - {name: grpc, containerPort: 7002}
            - {name: http, containerPort: 7003}
          # A node doesn't listen until it has read its log.
          startupProbe:
            httpGet: {path: /livez, port: http, scheme: HTTPS}
            periodSeconds: 5
            failureThreshold: 120
          # Updates and drains move on when this passes. It keeps passing in an outage, so that stale reads go on.
          readinessProbe:
            httpGet: {path: /readyz/caught-up, port: http, scheme: HTTPS}
            periodSeconds: 5
          livenessProbe:
            httpGet: {path: /livez, port: http, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 6
          # The node keeps serving while its address is being removed from the service.
          lifecycle:
            preStop:
              exec: {command: [sleep, "5"]}
          # A pod without requests is evicted first. The node sizes its caches by the memory limit.
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext: &unprivileged
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/estoque}
            - {name: backups, mountPath: /var/backups/estoque}
            - {name: certificates, mountPath: /etc/estoque/certificates}
            - {name: settings, mountPath: /etc/estoque/pods}
        # Takes a backup at its start and then daily. The node archives every write in between.
        - name: backup
          image: localhost/estoque:latest
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |
              trap exit TERM
              while true; do
                if estoque backup create /var/backups/estoque --keep 14 --timeout 1m --token-file /var/lib/estoque/admin.token
                then sleep 86400 & else sleep 60 & fi
                wait
              done
          resources:
            requests: {cpu: 100m, memory: 256Mi}
          securityContext: *unprivileged
          volumeMounts:
            - {name: data, mountPath: /var/lib/estoque, readOnly: true}
            - {name: backups, mountPath: /var/backups/estoque}
            - {name: certificates, mountPath: /etc/estoque/certificates}
      volumes:
        - name: certificates
          secret: {secretName: estoque-certificates, defaultMode: 0440}
        - name: settings
          configMap: {name: estoque}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
    # Set a storageClassName whose volumes survive the loss of the data's storage.
    - metadata:
        name: backups
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 100Gi}

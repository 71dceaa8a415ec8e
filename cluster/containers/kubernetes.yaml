# Three nodes, each on a machine of its own: kubectl apply --filename cluster/containers/kubernetes.yaml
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
          args: ["node", "start", "--config", "/etc/estoque/$(POD_NAME).json"]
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
            httpGet: {path: /livez, port: http}
            periodSeconds: 5
            failureThreshold: 120
          # Updates and drains move on when this passes. It keeps passing in an outage, so that stale reads go on.
          readinessProbe:
            httpGet: {path: /readyz/caught-up, port: http}
            periodSeconds: 5
          livenessProbe:
            httpGet: {path: /livez, port: http}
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
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/estoque}
            - {name: settings, mountPath: /etc/estoque}
      volumes:
        - name: settings
          configMap: {name: estoque}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}

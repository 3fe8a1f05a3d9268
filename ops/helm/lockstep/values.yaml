# All values with their defaults. Manual: ops/docs/operations/kubernetes.md. values-ENV.yaml holds the differences of each environment.

# test, dev, staging or prod. Only prod may trade live, and only its alerts page.
stage: dev

# PAPER runs the paper venue; TESTNET and LIVE connect to the exchange. LIVE also requires tradeRealMoney.
venueEnvironment: PAPER
tradeRealMoney: false

cell:
  # Required: 16 hex digits from `openssl rand -hex 8`, in quotes. Never change it: members refuse data of another identity.
  identity: ""
  # Until this time, such as "2027-01-31T12:00:00Z", members on empty volumes may create the cell. Empty: for one hour after
  # `helm install`. Set it if a tool renders the chart with `helm template`, to which every rendering is an installation.
  createBefore: ""

# Appended to the deployment file, in HOCON: sections such as cell, node and gateway of ops/config. Put no secret here.
settings: ""

# A ConfigMap with your strategy jars. Each pod that runs the engine copies them to its volume when it starts. Empty: none.
strategiesConfigMap: ""

# A ConfigMap with the files of the bots in the section `trading` of `settings`. The console has it at /etc/lockstep/bots, and
# runner.replicas pods run the bots. Empty: none.
botsConfigMap: ""

# Whether the deployment file has the settings of files/safe-defaults.conf, such as backstops. auto: a new release has them, and an
# upgrade changes nothing. To `helm template`, every release is new.
safeDefaults: auto

image:
  repository: lockstep
  tag: "" # empty: the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: []

secrets:
  # A Secret with the files that `lockstep init` writes to secrets/. Each pod mounts only the `principals` of its component.
  name: lockstep
  # With an address, the principals come from Vault instead: a pod logs in with the role RELEASE-COMPONENT, and reads the field
  # `principals` of PATH/COMPONENT.
  vault:
    address: ""
    path: secret/lockstep

# The number of zones over which members, gateways and feeds must spread. Only three zones survive the loss of any one.
zones: 1
# Requires a different node for each member, each gateway and each feed. false only prefers it.
separateNodes: true
clusterDomain: cluster.local

storage:
  className: "" # empty: the cluster's default
  # With a provisioner, the chart creates that class, and its volumes outlive their claims.
  provisioner: ""
  parameters: {}

# Your ZooKeeper servers, as host:port,host:port, for service discovery and the election of the gateway. Empty: none.
zookeeper: ""

# text or json.
logFormat: text

monitoring:
  # Creates a PodMonitor and the alert rules if the Prometheus Operator is installed, and a ConfigMap for Grafana's sidecar.
  enabled: false
  # The labels by which your Prometheus selects them.
  labels: {}
  # Where you publish ops/runbooks.
  runbookUrl: ops/runbooks

networkPolicy:
  enabled: true
  # Who may read the status ports, besides the cell. These ports have no authentication, and show positions and PnL.
  monitoringFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
  # Further egress rules for all pods, such as one for a node-local DNS cache.
  extraEgress: []

# The components. Each accepts:
#   javaOptions   its heap and compiler options
#   resources     the memory limit must cover the heap, about 200 MiB for the JVM, and the shared memory in use
#   volume        the size of its persistent volume; without one, its files end with the pod
#   principals    the keys of the Secret that it mounts; empty: all
#   keysSecret    another Secret, mounted at /etc/lockstep/keys: venue keys or passwords
#   egressPorts   the TCP ports that it may connect to outside the cell
#   env, nodeSelector, tolerations, podAnnotations, serviceAccountAnnotations

member:
  javaOptions: -Xmx512m
  resources: {requests: {cpu: 250m, memory: 640Mi}, limits: {memory: 1280Mi}}
  volume: 10Gi
  principals: []

gateway:
  replicas: 1
  # Pods are numbered from here, and a pod's number is its gateway id. A gateway that has lost its volume needs a new one.
  firstId: 1
  javaOptions: -Xmx256m
  resources: {requests: {cpu: 200m, memory: 384Mi}, limits: {memory: 768Mi}}
  volume: 5Gi
  principals: [gateway-1]
  egressPorts: [443]

feed:
  replicas: 1
  javaOptions: -Xmx256m
  resources: {requests: {cpu: 100m, memory: 384Mi}, limits: {memory: 768Mi}}
  principals: [feed-1]
  egressPorts: [443]

# The paper venue. It runs with venueEnvironment PAPER.
venue:
  javaOptions: -Xmx256m
  resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 640Mi}}
  volume: 5Gi
  egressPorts: [443]

edge:
  enabled: true
  # A Secret of type kubernetes.io/tls. Without one, the dashboard is reachable only through `kubectl port-forward`.
  tlsSecret: ""
  # With TLS, the Service RELEASE-dashboard is also opened on this port of every node. 0: only inside the cluster.
  nodePort: 0
  # With TLS: the dashboard's URL in your browsers, for sign-in links and single sign-on.
  publicUrl: https://localhost:20130
  # The address ranges of load balancers and ingress controllers, whose X-Forwarded-For header gives the client's address.
  trustedProxies: []
  javaOptions: -Xmx512m
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 1Gi}}
  volume: 1Gi
  principals: [reader, operator, operator-2]
  egressPorts: [443]

# The risk service, which enforces the section `risk` of `settings`. Once it has run, the cell takes new risk only while it does.
risk:
  enabled: false
  replicas: 2 # one is a standby
  javaOptions: -Xmx512m
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 1Gi}}
  volume: 1Gi
  principals: [risk-1]
  egressPorts: [443]

# Runs if an address is set, or if it is enabled for the notifications in `settings`.
connect:
  enabled: false
  replicas: 1 # a second one is a standby
  kafka: ""
  kafkaProperties: ""
  postgres: "" # its password is the key postgres-password of keysSecret
  redis: ""
  traces:
    endpoint: "" # an OTLP/HTTP URL, such as http://collector.monitoring:4318/v1/traces
    sampleRate: 0.01
  javaOptions: -Xmx512m
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 1Gi}}
  volume: 1Gi
  principals: [reader]
  egressPorts: [443, 587, 5432, 6379, 9092, 9094, 9098]

# Runs if it is enabled, or if offsite.url is set.
backup:
  enabled: false
  javaOptions: -Xmx256m
  resources: {requests: {cpu: 100m, memory: 384Mi}, limits: {memory: 768Mi}}
  volume: 10Gi
  principals: [member-0]
  egressPorts: [443]

# With a URL such as s3://bucket/prefix, a second container of the backup's pod copies the backup there. It uses the keys access-key and
# secret-key of backup.keysSecret, or else the pod's role.
offsite:
  url: ""
  region: us-east-1
  endpoint: "" # for a server other than AWS
  # Instead of running the cell, fills the members' empty volumes from the bucket.
  restore: false
  javaOptions: -Xmx256m
  resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 640Mi}}

# Runs the bots of botsConfigMap, with the key `bots` of the Secret. With pythonImage it runs pushed bots instead, and pod N is runner-N.
runner:
  # Any Linux image with glibc, Bash, Python 3.10 or newer, NumPy and your libraries. The chart adds Lockstep.
  pythonImage: ""
  # Required with pythonImage. Its keys: api-key, with the right run, and ca.crt, the authority of the edge's certificate.
  keysSecret: ""
  replicas: 1
  javaOptions: -Xmx256m
  resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 4Gi}} # for the runner and all its bots
  volume: 5Gi
  principals: [operator-bots]
  egressPorts: [443]

# Runs Python models for Java strategies if pythonImage is set.
calc:
  pythonImage: "" # as for the runner, with your model
  worker: "" # the model's path in that image
  replicas: 1
  javaOptions: -Xmx512m
  resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 2Gi}}
  volume: 1Gi
  principals: [feed-1]

# An idle pod for operator commands: kubectl exec RELEASE-console-0 -- lockstep command …
console:
  javaOptions: -Xmx256m -XX:TieredStopAtLevel=1
  resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 768Mi}}
  principals: [operator]

# With arguments, the release is a parameter search instead of a cell.
search:
  # Those of `lockstep backtest`. Paths are relative to the volume.
  arguments: []
  parts: 4
  # An existing PersistentVolumeClaim that all nodes can write to. It holds the market data and receives the report.
  claim: ""
  timeoutSeconds: 86400
  javaOptions: -Xmx1g
  resources: {requests: {cpu: "2", memory: 2Gi}, limits: {memory: 2Gi}}
  tolerations:
    - {key: lockstep.io/pool, value: backtest, effect: NoSchedule}

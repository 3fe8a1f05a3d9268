# The processes of prod in two zones: the loss of the one with two members stops the cell. Matches ops/terraform/profiles/staging.json.
stage: staging
zones: 2
logFormat: json
monitoring: {enabled: true}
member:
  javaOptions: -Xmx2g
  resources: {requests: {cpu: "1", memory: 3Gi}, limits: {memory: 3Gi}}
  volume: 100Gi
gateway: {replicas: 2, volume: 20Gi}
feed: {replicas: 2}
connect: {replicas: 2, traces: {sampleRate: 1}}
backup: {enabled: true, volume: 100Gi}

# Three zones. It trades on paper until you set venueEnvironment. Matches ops/terraform/profiles/prod.json.
stage: prod
zones: 3
logFormat: json
monitoring: {enabled: true}
# Whole CPUs with requests equal to limits: a kubelet with the static CPU manager then reserves cores for the pod.
member:
  javaOptions: -Xmx4g
  resources: {requests: {cpu: "3", memory: 6Gi}, limits: {cpu: "3", memory: 6Gi}}
  volume: 500Gi
gateway:
  replicas: 2
  javaOptions: -Xmx1g
  resources: {requests: {cpu: "2", memory: 2Gi}, limits: {cpu: "2", memory: 2Gi}}
  volume: 20Gi
feed:
  replicas: 2
  javaOptions: -Xmx1g
  resources: {requests: {cpu: "2", memory: 2Gi}, limits: {cpu: "2", memory: 2Gi}}
edge:
  javaOptions: -Xmx4g
  resources: {requests: {cpu: "1", memory: 5Gi}, limits: {memory: 5Gi}}
connect:
  replicas: 2
  traces: {sampleRate: 1}
  javaOptions: -Xmx4g
  resources: {requests: {cpu: "1", memory: 5Gi}, limits: {memory: 5Gi}}
backup: {enabled: true, volume: 500Gi}

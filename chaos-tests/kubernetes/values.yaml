# The chart's values for ./lockstep chaos --scenario kubernetes: everything on one node with two cores.
stage: test
separateNodes: false
cell: {identity: "00000000c0ffee01"}
image: {pullPolicy: Never}
logFormat: json
settings: |
  # Pods that start take the CPU from the others for seconds.
  node { idle = sleep, leader-heartbeat-timeout = 2s, startup-canvass-timeout = 10s, session-timeout = 5s }
  gateway.absence-margin = 2s
  venue.speed = "0.25"
member: &small
  javaOptions: -Xmx256m -XX:TieredStopAtLevel=1
  resources: {requests: {cpu: 50m}}
gateway: {<<: *small, replicas: 2}
feed: *small
venue: *small
edge: *small
console: *small
search: *small

# The values that check-components adds to values.yaml. Its servers listen on the node's address.
settings: |
  # Pods that start take the CPU from the others for seconds.
  node { idle = sleep, leader-heartbeat-timeout = 4s, startup-canvass-timeout = 10s, session-timeout = 10s }
  gateway.absence-margin = 2s
  venue.speed = "0.25"
  cell.strategies = [{ id = 4, name = maker, kind = market-maker, shard = 3, parameters = ${cell.maker-eth}, start = true }]
  risk.limits.daily-loss = 5000
  offsite.interval = 3s
  runner.offline = true
  calc.workers = 1
strategiesConfigMap: strategies
gateway: {replicas: 1}
edge: {tlsSecret: tls}
runner: &small
  javaOptions: -Xmx256m -XX:TieredStopAtLevel=1
  resources: {requests: {cpu: 50m}}
risk: {<<: *small, enabled: true}
connect: {<<: *small, redis: "redis://10.88.0.1:6379"}
backup: {<<: *small, keysSecret: s3}
offsite: {<<: *small, url: "s3://backups/check", endpoint: "http://10.88.0.1:9000"}
calc: {<<: *small, pythonImage: "localhost/python:1", worker: /app/model.py}

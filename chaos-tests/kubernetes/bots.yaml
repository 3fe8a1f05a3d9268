# The values that check-bots adds to values.yaml.
settings: |
  # Pods that start take the CPU from the others for seconds.
  node { idle = sleep, leader-heartbeat-timeout = 4s, startup-canvass-timeout = 10s, session-timeout = 10s }
  gateway.absence-margin = 2s
  venue.speed = "0.25"
  cell.strategies = []
  runner.offline = true
  trading.strategies.steps.bot = "/etc/lockstep/bots/steps.py"
botsConfigMap: bots
gateway: {replicas: 1}
runner:
  replicas: 2
  javaOptions: -Xmx256m -XX:TieredStopAtLevel=1
  resources: {requests: {cpu: 50m}}

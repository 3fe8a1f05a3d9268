# One person's cell on one Linux machine: ops/docs/operations/containers.md. Copy it beside your strategy, as compose.yaml.
x-service: &service
  image: ${LOCKSTEP_IMAGE:-lockstep:0.7.0}
  pull_policy: never
  restart: unless-stopped
  init: true
  user: ${LOCKSTEP_USER:-1000:1000} # the owner of this directory
  network_mode: ${LOCKSTEP_NETWORK:-host} # every process listens on 127.0.0.1 only
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  shm_size: 512m
  tmpfs: ["/var/tmp:exec,mode=1777"]
  stop_grace_period: 90s
  logging: {driver: local}

services:
  cell:
    <<: *service
    command: up
    mem_limit: 950m
    environment: {LOCKSTEP_SEPARATE_RUNNER: "true"}
    volumes: [.:/var/lib/lockstep]

  # The bots' code comes from the cell. They see no file of this directory except their own principals.
  bots:
    <<: *service
    command: [bot, runner, --id=1, '--set=members=["127.0.0.1:20000"]', --set=principals=/etc/lockstep/bots, --set=data-dir=/var/tmp/runner,
      --set=strict=true, "--set=offline=${LOCKSTEP_OFFLINE:-false}"]
    mem_limit: 480m
    environment: {LOCKSTEP_COMPACT: "1"}
    depends_on: [cell]
    volumes:
      - {type: bind, source: ./secrets/bots, target: /etc/lockstep/bots, read_only: true, bind: {create_host_path: false}}

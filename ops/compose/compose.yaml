# A cell on the paper venue, on one machine: ops/docs/operations/containers.md. Ports are published on 127.0.0.1 only.
name: lockstep

x-process: &process
  image: ${LOCKSTEP_IMAGE:-lockstep:0.7.0}
  pull_policy: never
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  shm_size: 512m
  tmpfs: ["/var/tmp:exec,mode=1777"] # compression libraries unpack native code there
  environment: {LOCKSTEP_CONFIG: /etc/lockstep/lockstep.conf}
  volumes: [data:/var/lib/lockstep, ./lockstep.conf:/etc/lockstep/lockstep.conf:ro]
  depends_on: {init: {condition: service_completed_successfully}}

x-healthcheck: &healthcheck {interval: 5s, timeout: 10s, start_period: 3m}

x-member: &member
  <<: *process
  healthcheck: {<<: *healthcheck, test: [CMD, lockstep-probe, "20006", /health]}

x-connector: &connector
  <<: *process
  healthcheck: {<<: *healthcheck, test: [CMD, lockstep-probe, "20140", /health]}
  networks: {default: {aliases: [connect]}}

services:
  # Creates the cell's identity and secrets, and the dashboard's certificate, at the first start.
  init:
    <<: *process
    restart: "no"
    depends_on: {}
    entrypoint: [bash, -ec]
    command:
      - |
        [ -f cell/lockstep.conf ] || lockstep init cell --name paper
        [ -f cell/tls.crt ] || openssl req -config /dev/null -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=localhost \
          -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout cell/tls.key -out cell/tls.crt

  member-0: {<<: *member, command: node --id 0}
  member-1: {<<: *member, command: node --id 1}
  member-2: {<<: *member, command: node --id 2}

  venue:
    <<: *process
    command: venue-simulator
    healthcheck: {<<: *healthcheck, test: [CMD, lockstep-probe, "20102", /health]}

  feed:
    <<: *process
    command: feed --id 1
    healthcheck: {<<: *healthcheck, test: [CMD, lockstep-probe, "20101", /health]}

  apply:
    <<: *process
    restart: "no"
    command: command --set timeout=60s apply --if-new
    depends_on: {feed: {condition: service_healthy}}

  gateway:
    <<: *process
    command: gateway --id 1
    depends_on: {apply: {condition: service_completed_successfully}}
    healthcheck: {<<: *healthcheck, test: [CMD, lockstep-probe, "20110", /health]}

  edge:
    <<: *process
    command: edge
    depends_on: {feed: {condition: service_healthy}}
    ports: [127.0.0.1:20130:20130]
    healthcheck: {<<: *healthcheck, test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/20130"]}

  kafka:
    profiles: [kafka]
    image: apache/kafka:4.4.0
    restart: unless-stopped
    ports: [127.0.0.1:9092:19092]
    volumes: [kafka:/var/lib/kafka/data]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_LISTENERS: CELL://:9092,HOST://:19092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: CELL://kafka:9092,HOST://127.0.0.1:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CELL:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: CELL
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
  connect-kafka:
    <<: *connector
    profiles: [kafka]
    command: connect --set data-dir=connect-kafka --set kafka.bootstrap-servers=kafka:9092 --set kafka.orders.require-authentication=true

  postgres:
    profiles: [postgres]
    image: postgres:18
    restart: unless-stopped
    ports: [127.0.0.1:5432:5432]
    volumes: [postgres:/var/lib/postgresql]
    environment: {POSTGRES_USER: lockstep, POSTGRES_PASSWORD: paper, POSTGRES_DB: trading}
  connect-postgres:
    <<: *connector
    profiles: [postgres]
    command: connect --set data-dir=connect-postgres --set postgres.url=jdbc:postgresql://postgres/trading?user=lockstep --set postgres.password=paper

  valkey:
    profiles: [valkey]
    image: valkey/valkey:9
    restart: unless-stopped
    ports: [127.0.0.1:6379:6379]
  connect-valkey:
    <<: *connector
    profiles: [valkey]
    command: connect --set data-dir=connect-valkey --set redis.url=redis://valkey:6379

  prometheus:
    profiles: [prometheus, alertmanager, grafana]
    image: prom/prometheus:v2.42.0
    restart: unless-stopped
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=31d]
    ports: [127.0.0.1:9090:9090]
    volumes: [prometheus:/prometheus, ./prometheus.yml:/etc/prometheus/prometheus.yml:ro, ../prometheus:/etc/prometheus/rules:ro]

  alertmanager:
    profiles: [alertmanager]
    image: prom/alertmanager:v0.25.0
    restart: unless-stopped
    ports: [127.0.0.1:9093:9093]
    volumes: [../prometheus/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro]

  grafana:
    profiles: [grafana]
    image: grafana/grafana:12.1.0
    restart: unless-stopped
    ports: [127.0.0.1:3000:3000]
    environment: {GF_AUTH_ANONYMOUS_ENABLED: "true", GF_ANALYTICS_REPORTING_ENABLED: "false"}
    volumes: [../grafana/provisioning:/etc/grafana/provisioning:ro, ../grafana/dashboards:/etc/grafana/dashboards:ro]

volumes:
  data:
  kafka:
  postgres:
  prometheus:

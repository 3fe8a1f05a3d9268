# Scrapes a cell on this machine with the default ports: prometheus --config.file ops/prometheus/prometheus.yml
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [alerts.yml, slo.yml]
alerting:
  alertmanagers:
    - static_configs: [{targets: ["127.0.0.1:9093"]}]
scrape_configs:
  - job_name: lockstep # the rules and dashboards depend on this name
    static_configs:
      - targets: ["127.0.0.1:20006", "127.0.0.1:20016", "127.0.0.1:20026", "127.0.0.1:20101", "127.0.0.1:20110"]
        labels: {cell: main, stage: prod}

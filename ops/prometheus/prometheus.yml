# Scrapes three members, a feed and a gateway on this machine. lockstep up writes a copy with the targets of your deployment
# into its data directory.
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

global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [rules/alerts.yml, rules/slo.yml]
alerting:
  alertmanagers:
    - static_configs: [{targets: ["alertmanager:9093"]}]
scrape_configs:
  - job_name: lockstep
    static_configs:
      - targets: ["member-0:20006", "member-1:20006", "member-2:20006", "feed:20101", "gateway:20110"]
    dns_sd_configs: # the connectors of the profiles that run
      - {names: [connect], type: A, port: 20140}
    relabel_configs:
      - {target_label: cell, replacement: paper}
      - {target_label: stage, replacement: test} # its alerts are shown, but not delivered

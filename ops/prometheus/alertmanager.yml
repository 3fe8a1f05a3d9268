# Alertmanager routes for Lockstep's alerts: ops/docs/operations/monitoring.md. Alerts without the label `stage` are treated as production.
route:
  receiver: chat
  group_by: [cell, alertname]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - matchers: [alertname = LockstepHeartbeat]
      receiver: heartbeat
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 1m
    - matchers: [stage = test]
      receiver: discard
    - matchers: ['stage =~ "dev|staging"']
      receiver: chat
    - matchers: [severity = critical]
      receiver: pager
      group_wait: 5s
      group_interval: 1m
      repeat_interval: 1h

# A cause mutes its consequences.
inhibit_rules:
  - source_matchers: [alertname = LockstepQuorumLost]
    target_matchers: [alertname = LockstepNoLeader]
    equal: [cell]
  - source_matchers: ['alertname =~ "Lockstep(QuorumLost|NoLeader)"']
    target_matchers: ['alertname =~ "Lockstep(MemberLagging|NoGatewayTrading|Connector.*|ErrorBudget.*)"']
    equal: [cell]
  - source_matchers: ['alertname =~ "Lockstep(LedgerDifference|Liquidation)"']
    target_matchers: [alertname = LockstepTradingRestricted]
    equal: [cell, scope]

receivers:
  - name: pager
    pagerduty_configs:
      - routing_key_file: /etc/alertmanager/secrets/pagerduty-key
        description: "{{ .CommonLabels.cell }}: {{ range .Alerts }}{{ .Annotations.summary }}. {{ end }}"
        details: {runbook: "{{ .CommonAnnotations.runbook_url }}"}
  - name: chat
    slack_configs:
      - api_url_file: /etc/alertmanager/secrets/slack-url
        send_resolved: true
        text: "{{ range .Alerts }}{{ .Annotations.summary }}\n{{ end }}Runbook: {{ .CommonAnnotations.runbook_url }}"
  - name: heartbeat
    # webhook_configs: [{url: "https://heartbeat.example.com/lockstep", send_resolved: false}]
  - name: discard

# promtool test rules ops/prometheus/slo-test.yml
rule_files: [slo.yml]
evaluation_interval: 10s
tests:
  - name: A failover of 10 s raises nothing, even in a new cell
    interval: 10s
    input_series:
      - {series: 'up{job="lockstep",instance="a"}', values: 1x400}
      - {series: 'lockstep_log_time_seconds{instance="a"}', values: 0+10x400}
      - {series: 'lockstep_engine_leader{instance="a"}', values: 1 0 1x400}
    alert_rule_test:
      - {alertname: LockstepErrorBudgetFastBurn, eval_time: 2m, exp_alerts: []}
      - {alertname: LockstepErrorBudgetSlowBurn, eval_time: 7m, exp_alerts: []}

  - name: An outage of 40 s pages, and the alert ends five minutes later
    interval: 10s
    input_series:
      - {series: 'up{job="lockstep",instance="a"}', values: 1x400}
      - {series: 'lockstep_log_time_seconds{instance="a"}', values: 0+10x400}
      - {series: 'lockstep_engine_leader{instance="a"}', values: 1x5 0x3 1x400}
    alert_rule_test:
      - {alertname: LockstepErrorBudgetFastBurn, eval_time: 1m, exp_alerts: []}
      - alertname: LockstepErrorBudgetFastBurn
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, slo: "cluster"}
            exp_annotations:
              summary: "The cluster SLO is using its error budget fast"
              runbook_url: "ops/runbooks/alerts.md#locksteperrorbudgetfastburn"
      - {alertname: LockstepErrorBudgetFastBurn, eval_time: 7m, exp_alerts: []}
      - {alertname: LockstepErrorBudgetSlowBurn, eval_time: 7m, exp_alerts: []}

  - name: An outage of 150 s pages for half an hour, and leaves a warning
    interval: 10s
    input_series:
      - {series: 'up{job="lockstep",instance="a"}', values: 1x400}
      - {series: 'lockstep_log_time_seconds{instance="a"}', values: 0+10x400}
      - {series: 'lockstep_engine_leader{instance="a"}', values: 1x5 0x14 1x400}
    alert_rule_test:
      - alertname: LockstepErrorBudgetFastBurn
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, slo: "cluster"}
            exp_annotations:
              summary: "The cluster SLO is using its error budget fast"
              runbook_url: "ops/runbooks/alerts.md#locksteperrorbudgetfastburn"
      - {alertname: LockstepErrorBudgetFastBurn, eval_time: 35m, exp_alerts: []}
      - alertname: LockstepErrorBudgetSlowBurn
        eval_time: 35m
        exp_alerts:
          - exp_labels: {severity: warning, slo: "cluster"}
            exp_annotations:
              summary: "The cluster SLO will miss its objective at this rate"
              runbook_url: "ops/runbooks/alerts.md#locksteperrorbudgetslowburn"

  - name: A leader whose log has stopped is unavailable
    interval: 10s
    input_series:
      - {series: 'up{job="lockstep",instance="a"}', values: 1x400}
      - {series: 'lockstep_log_time_seconds{instance="a"}', values: 0x400}
      - {series: 'lockstep_engine_leader{instance="a"}', values: 1x400}
    alert_rule_test:
      - alertname: LockstepErrorBudgetFastBurn
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, slo: "cluster"}
            exp_annotations:
              summary: "The cluster SLO is using its error budget fast"
              runbook_url: "ops/runbooks/alerts.md#locksteperrorbudgetfastburn"

  - name: Each ratio is the share of accounts, instruments or connectors that fail
    interval: 10s
    input_series:
      - {series: 'up{job="lockstep",instance="a"}', values: 1x400}
      - {series: 'lockstep_log_time_seconds{instance="a"}', values: 0+10x400}
      - {series: 'lockstep_engine_leader{instance="a"}', values: 1x9}
      - {series: 'lockstep_account_leased{instance="a",account="0"}', values: 1x9}
      - {series: 'lockstep_account_leased{instance="a",account="1"}', values: 0x9}
      - {series: 'lockstep_gateway_trading{instance="g1",account="0"}', values: 0x9}
      - {series: 'lockstep_gateway_trading{instance="g2",account="0"}', values: 1x9}
      - {series: 'lockstep_market_data_state{instance="a",instrument="BTC",state="SYNCED"}', values: 1x9}
      - {series: 'lockstep_market_data_state{instance="a",instrument="ETH",state="SYNCED"}', values: 0x9}
      - {series: 'lockstep_market_data_state{instance="b",instrument="BTC",state="SYNCED"}', values: 0x9}
      - {series: 'lockstep_connect_state{instance="c",connector="kafka",state="ACTIVE"}', values: 1x9}
      - {series: 'lockstep_connect_lag_seconds{instance="c",connector="kafka"}', values: 6x9}
      - {series: 'lockstep_connect_state{instance="c",connector="redis",state="ACTIVE"}', values: 1x9}
      - {series: 'lockstep_connect_lag_seconds{instance="c",connector="redis"}', values: 1x9}
    promql_expr_test:
      - expr: slo:lockstep_errors:ratio
        eval_time: 1m
        exp_samples:
          - {labels: 'slo:lockstep_errors:ratio{slo="cluster"}', value: 0}
          - {labels: 'slo:lockstep_errors:ratio{slo="gateway"}', value: 0.5}
          - {labels: 'slo:lockstep_errors:ratio{slo="market-data"}', value: 0.5}
          - {labels: 'slo:lockstep_errors:ratio{slo="connectors"}', value: 0.5}

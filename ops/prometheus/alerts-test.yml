# promtool test rules ops/prometheus/alerts-test.yml
# Each alert must be silent at minute 3 and fire at minute 10.
rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'lockstep_engine_leader{instance="a"}', values: 1x25}
      - {series: 'lockstep_engine_leader{instance="b"}', values: 0x25}
      - {series: 'lockstep_trading_restriction{instance="a",scope="everything",state="HALTED",cause="DAILY_LOSS"}', values: _x4 1x20}
      - {series: 'lockstep_trading_restriction{instance="b",scope="account 0",state="HALTED",cause="COMMAND"}', values: 1x25}
      - {series: 'lockstep_strategy_state{instance="a",strategy="maker",state="FAULTED"}', values: 0x4 1x20}
      - {series: 'lockstep_orders_in_doubt{instance="a",shard="BTCUSDT.spot#0"}', values: 0x2 2x20}
      - {series: 'lockstep_limit_used{instance="a",scope="everything",limit="DAILY_LOSS_UNITS"}', values: 40x4 41x20}
      - {series: 'lockstep_limit{instance="a",scope="everything",limit="DAILY_LOSS_UNITS"}', values: 50x25}
      - {series: 'lockstep_market_data_state{instance="a",instrument="BTCUSDT.spot",state="STALE"}', values: 0x2 1x20}
      - {series: 'lockstep_market_data_age_seconds{instance="a",instrument="BTCUSDT.spot"}', values: 1x4 31x20}
      - {series: 'lockstep_gateway_trading{instance="g1",account="0"}', values: 1x2 0x20}
      - {series: 'lockstep_gateway_trading{instance="g2",account="0"}', values: 0x25}
      - {series: 'lockstep_gateway_trading{instance="g1",account="1"}', values: 0x25}
      - {series: 'lockstep_gateway_trading{instance="g2",account="1"}', values: 1x25}
      - {series: 'lockstep_feed_venue_up{instance="feed",venue="BINANCE_SPOT"}', values: 1x2 0x20}
      - {series: 'lockstep_gateway_kill_files{instance="g1"}', values: 0x2 1x20}
      - {series: 'lockstep_engine_leader{instance="c",cell="second"}', values: 1x2 0x20}
      - {series: 'lockstep_engine_hash_reports_contradicted_total{instance="a"}', values: 0x4 1x20}
      - {series: 'up{job="lockstep",instance="b"}', values: 1x2 0x20}
    alert_rule_test:
      - {alertname: LockstepTradingRestricted, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepTradingRestricted
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, scope: "everything", state: "HALTED", cause: "DAILY_LOSS"}
            exp_annotations: {summary: "Trading is HALTED on everything, cause DAILY_LOSS"}
      - {alertname: LockstepStrategyFaulted, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepStrategyFaulted
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, strategy: "maker"}
            exp_annotations: {summary: "Strategy maker threw an exception"}
      - {alertname: LockstepOrdersInDoubt, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepOrdersInDoubt
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, shard: "BTCUSDT.spot#0"}
            exp_annotations: {summary: "Orders on BTCUSDT.spot#0 are in doubt"}
      - {alertname: LockstepLossLimitNearlyUsed, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepLossLimitNearlyUsed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, scope: "everything", limit: "DAILY_LOSS_UNITS"}
            exp_annotations: {summary: "everything has used over 80% of DAILY_LOSS_UNITS"}
      - {alertname: LockstepMarketDataStale, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepMarketDataStale
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instrument: "BTCUSDT.spot"}
            exp_annotations: {summary: "The market data of BTCUSDT.spot is stale"}
      - {alertname: LockstepMarketDataOld, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepMarketDataOld
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instrument: "BTCUSDT.spot"}
            exp_annotations: {summary: "No feed has updated BTCUSDT.spot for 30 s"}
      - {alertname: LockstepNoGatewayTrading, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepNoGatewayTrading
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, account: "0"}
            exp_annotations: {summary: "No gateway can send the orders of account 0"}
      - {alertname: LockstepVenueDisconnected, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepVenueDisconnected
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "feed", venue: "BINANCE_SPOT"}
            exp_annotations: {summary: "feed has no connection to its venue"}
      - {alertname: LockstepKillFile, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepKillFile
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "g1"}
            exp_annotations: {summary: "A kill file stops orders at g1"}
      - {alertname: LockstepNoLeader, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepNoLeader
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cell: "second"}
            exp_annotations: {summary: "The cluster has no leader"}
      - {alertname: LockstepStateDiverged, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepStateDiverged
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "a"}
            exp_annotations: {summary: "a has seen a state hash that differs from its own"}
      - {alertname: LockstepProcessDown, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepProcessDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "b", job: "lockstep"}
            exp_annotations: {summary: "b does not respond"}

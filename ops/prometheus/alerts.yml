# Optional Prometheus alert rules for Lockstep. Set-up: ops/docs/monitoring.md. What to do: ops/runbooks/no-orders.md.
# Rules on the engine's state use only the leader's samples, because a member that is catching up exports old state.
groups:
  - name: lockstep
    rules:
      - alert: LockstepTradingRestricted
        expr: |
          max by (cell, scope, state, cause) (lockstep_trading_restriction
           and on (instance) lockstep_engine_leader == 1)
        labels: {severity: critical}
        annotations:
          summary: "Trading is {{ $labels.state }} on {{ $labels.scope }}, cause {{ $labels.cause }}"

      - alert: LockstepStrategyFaulted
        expr: |
          max by (cell, strategy) (lockstep_strategy_state{state="FAULTED"} == 1
           and on (instance) lockstep_engine_leader == 1)
        labels: {severity: critical}
        annotations:
          summary: "Strategy {{ $labels.strategy }} threw an exception"

      - alert: LockstepOrdersInDoubt
        expr: |
          max by (cell, shard) (lockstep_orders_in_doubt > 0
           and on (instance) lockstep_engine_leader == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Orders on {{ $labels.shard }} are in doubt"

      - alert: LockstepLossLimitNearlyUsed
        expr: |
          max by (cell, scope, limit) (lockstep_limit_used{limit=~"DAILY_LOSS_UNITS|DRAWDOWN_UNITS"} / lockstep_limit > 0.8
           and on (instance) lockstep_engine_leader == 1)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.scope }} has used over 80% of {{ $labels.limit }}"

      - alert: LockstepMarketDataStale
        expr: |
          max by (cell, instrument) (lockstep_market_data_state{state="STALE"} == 1
           and on (instance) lockstep_engine_leader == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The market data of {{ $labels.instrument }} is stale"

      - alert: LockstepMarketDataOld
        expr: |
          max by (cell, instrument) (lockstep_market_data_age_seconds > 30
           and on (instance) lockstep_engine_leader == 1)
        labels: {severity: warning}
        annotations:
          summary: "No feed has updated {{ $labels.instrument }} for 30 s"

      - alert: LockstepNoGatewayTrading
        expr: max by (cell, account) (lockstep_gateway_trading) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No gateway can send the orders of account {{ $labels.account }}"

      - alert: LockstepVenueDisconnected
        expr: lockstep_gateway_venue_up == 0 or lockstep_feed_venue_up == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no connection to its venue"

      - alert: LockstepKillFile
        expr: lockstep_gateway_kill_files > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A kill file stops orders at {{ $labels.instance }}"

      - alert: LockstepNoLeader
        expr: max by (cell) (lockstep_engine_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The cluster has no leader"

      - alert: LockstepStateDiverged
        expr: lockstep_engine_hash_reports_contradicted_total > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has seen a state hash that differs from its own"

      - alert: LockstepProcessDown
        expr: up{job="lockstep"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not respond"

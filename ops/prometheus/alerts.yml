# Prometheus alert rules for cells of three members. Set-up: ops/docs/operations/monitoring.md. Severity critical pages; warning does not.
# Rules on the engine's state use only the leader's samples, because a member that is catching up exports old state.
groups:
  - name: lockstep-money
    rules:
      - alert: LockstepTradingRestricted
        expr: |
          max by (cell, stage, scope, state, cause) (lockstep_trading_restriction
            and on (cell, instance) lockstep_engine_leader == 1)
        labels: {severity: critical}
        annotations:
          summary: "Trading is {{ $labels.state }} on {{ $labels.scope }}, cause {{ $labels.cause }}"
          runbook_url: "ops/runbooks/alerts.md#locksteptradingrestricted"

      - alert: LockstepLedgerDifference
        expr: |
          max by (cell, stage, scope) (lockstep_trading_restriction{cause="DIFFERENCE"}
            and on (cell, instance) lockstep_engine_leader == 1)
        labels: {severity: critical}
        annotations:
          summary: "The ledger and the venue disagree on {{ $labels.scope }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepledgerdifference"

      - alert: LockstepLiquidation
        expr: |
          max by (cell, stage, scope) (lockstep_trading_restriction{cause="EXCHANGE_MADE_FILL"}
            and on (cell, instance) lockstep_engine_leader == 1)
        labels: {severity: critical}
        annotations:
          summary: "The venue liquidated or deleveraged a position on {{ $labels.scope }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepliquidation"

      - alert: LockstepLossLimitNearlyUsed
        expr: |
          max by (cell, stage, scope, limit) (lockstep_limit_used{limit=~"DAILY_LOSS_UNITS|DRAWDOWN_UNITS"} / lockstep_limit > 0.8
            and on (cell, instance) lockstep_engine_leader == 1)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.scope }} has used over 80% of {{ $labels.limit }}"
          runbook_url: "ops/runbooks/alerts.md#locksteplosslimitnearlyused"

      - alert: LockstepExposureLimitNearlyUsed
        expr: |
          max by (cell, stage, scope, limit) (lockstep_limit_used{limit=~"GROSS_EXPOSURE_UNITS|NET_EXPOSURE_UNITS|FUNDS_UNITS|MARGIN_USE_PPM"} / lockstep_limit > 0.9
            and on (cell, instance) lockstep_engine_leader == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.scope }} has used over 90% of {{ $labels.limit }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepexposurelimitnearlyused"

      - alert: LockstepLiveWithoutLossLimit
        expr: |
          max by (cell, stage) (lockstep_account_environment{environment="LIVE"} == 1)
            unless on (cell) lockstep_limit{limit=~"DAILY_LOSS_UNITS|DRAWDOWN_UNITS"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The cell trades real money without any loss limit"
          runbook_url: "ops/runbooks/alerts.md#locksteplivewithoutlosslimit"

      - alert: LockstepStrategyFaulted
        expr: |
          max by (cell, stage, strategy) (lockstep_strategy_state{state="FAULTED"} == 1
            and on (cell, instance) lockstep_engine_leader == 1)
        labels: {severity: critical}
        annotations:
          summary: "Strategy {{ $labels.strategy }} threw an exception"
          runbook_url: "ops/runbooks/alerts.md#lockstepstrategyfaulted"

      - alert: LockstepBotDown
        # The average also catches a bot that fails again soon after each restart.
        expr: max by (cell, stage, bot) (avg_over_time(lockstep_runner_bot_up[5m]) and lockstep_runner_bot_up) < 0.5
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The bot {{ $labels.bot }} should run, but keeps failing"
          runbook_url: "ops/runbooks/alerts.md#lockstepbotdown"

      - alert: LockstepOrdersInDoubt
        expr: |
          max by (cell, stage, shard) (lockstep_orders_in_doubt > 0
            and on (cell, instance) lockstep_engine_leader == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Orders on {{ $labels.shard }} are in doubt"
          runbook_url: "ops/runbooks/alerts.md#lockstepordersindoubt"

  - name: lockstep-venues
    rules:
      - alert: LockstepMarketDataStale
        expr: |
          max by (cell, stage, instrument) (lockstep_market_data_state{state="STALE"} == 1
            and on (cell, instance) lockstep_engine_leader == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The market data of {{ $labels.instrument }} is stale"
          runbook_url: "ops/runbooks/alerts.md#lockstepmarketdatastale"

      - alert: LockstepMarketDataOld
        expr: |
          max by (cell, stage, instrument) (lockstep_market_data_age_seconds > 30
            and on (cell, instance) lockstep_engine_leader == 1)
        labels: {severity: warning}
        annotations:
          summary: "No feed has updated {{ $labels.instrument }} for 30 s"
          runbook_url: "ops/runbooks/alerts.md#lockstepmarketdataold"

      - alert: LockstepNoGatewayTrading
        expr: |
          max by (cell, stage, account) (lockstep_gateway_trading) == 0
            or max by (cell, stage, account) (lockstep_account_leased == 0
              and on (cell, instance) lockstep_engine_leader == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No gateway can send the orders of account {{ $labels.account }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepnogatewaytrading"

      - alert: LockstepUnprotectedPosition
        expr: |
          max by (cell, stage, shard, owner, cause) (lockstep_position_unprotected
            and on (cell, instance) lockstep_engine_leader == 1)
        labels: {severity: critical}
        annotations:
          summary: "The stop of {{ $labels.owner }} on {{ $labels.shard }} cannot work: {{ $labels.cause }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepunprotectedposition"

      - alert: LockstepUnhedgedPosition
        expr: |
          max by (cell, stage, owner, shard, leg, cause) (lockstep_hedge_problem{problem="UNHEDGED"}
            and on (cell, instance) lockstep_engine_leader == 1)
        labels: {severity: critical}
        annotations:
          summary: "A position of {{ $labels.owner }} is unhedged, and waits for {{ $labels.leg }}: {{ $labels.cause }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepunhedgedposition"

      - alert: LockstepHedgeBlocked
        expr: |
          max by (cell, stage, owner, shard, problem) (lockstep_hedge_problem{problem=~"PAUSED|EXIT_BLOCKED"}
            and on (cell, instance) lockstep_engine_leader == 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The hedged position of {{ $labels.owner }} on {{ $labels.shard }} needs attention: {{ $labels.problem }}"
          runbook_url: "ops/runbooks/alerts.md#lockstephedgeblocked"

      # Keeps its last value while the price is stale. Any member may report that, so that an election does not resolve the alert.
      - record: shard:lockstep_margin_needed:last_known
        expr: |
          max by (cell, stage, shard, account, asset) (lockstep_margin_needed
            and on (cell, instance) lockstep_engine_leader == 1)
          or (shard:lockstep_margin_needed:last_known and on (cell, stage, shard) lockstep_liquidation_distance_unknown)

      - alert: LockstepNearLiquidation
        expr: shard:lockstep_margin_needed:last_known
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.shard }} is near liquidation: account {{ $labels.account }} needs {{ $value }} {{ $labels.asset }} more margin"
          runbook_url: "ops/runbooks/alerts.md#lockstepnearliquidation"

      - alert: LockstepGateClosed
        expr: lockstep_gateway_gate_closed == 1
        labels: {severity: critical}
        annotations:
          summary: "The pre-trade check of {{ $labels.instance }} has blocked account {{ $labels.account }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepgateclosed"

      - alert: LockstepKillFile
        expr: lockstep_gateway_kill_files > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A kill file stops orders at {{ $labels.instance }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepkillfile"

      - alert: LockstepVenueDisconnected
        expr: lockstep_gateway_venue_up == 0 or lockstep_feed_venue_up == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no connection to its venue"
          runbook_url: "ops/runbooks/alerts.md#lockstepvenuedisconnected"

      - alert: LockstepVenueRateLimited
        expr: increase(lockstep_gateway_venue_stops_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The venue has rate-limited account {{ $labels.account }} at {{ $labels.instance }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepvenueratelimited"

      - alert: LockstepVenueClockOffset
        expr: abs(lockstep_gateway_venue_clock_offset_seconds) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the venue's by over 250 ms"
          runbook_url: "ops/runbooks/alerts.md#lockstepvenueclockoffset"

      - alert: LockstepVenueKeyStale
        expr: lockstep_gateway_key_stale == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reload the key of account {{ $labels.account }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepvenuekeystale"

  - name: lockstep-cluster
    rules:
      # Without targets that have the label process_kind="member", a cell counts as three members.
      - alert: LockstepQuorumLost
        expr: >-
          (count by (cell, stage) (lockstep_engine_leader) or 0 * count by (cell, stage) (up{job="lockstep"}))
          <= (count by (cell, stage) (up{job="lockstep", process_kind="member"}) or 3 + 0 * count by (cell, stage) (up{job="lockstep"})) / 2
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "No majority of the members responds: the cell processes nothing"
          runbook_url: "ops/runbooks/alerts.md#lockstepquorumlost"

      - alert: LockstepQuorumAtRisk
        expr: (count by (cell, stage) (lockstep_engine_leader) or 0 * count by (cell, stage) (up{job="lockstep"})) == 2
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "One member is down: a second failure stops the cell"
          runbook_url: "ops/runbooks/alerts.md#lockstepquorumatrisk"

      - alert: LockstepNoLeader
        expr: max by (cell, stage) (lockstep_engine_leader) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The cluster has no leader"
          runbook_url: "ops/runbooks/alerts.md#lockstepnoleader"

      - alert: LockstepLeaderFlapping
        expr: changes((max by (cell, stage) (lockstep_aeron_cluster_leadership_term))[15m:10s]) >= 3
        labels: {severity: warning}
        annotations:
          summary: "The cluster had three or more elections in 15 minutes"
          runbook_url: "ops/runbooks/alerts.md#lockstepleaderflapping"

      - alert: LockstepMemberLagging
        expr: timestamp(lockstep_log_time_seconds) - lockstep_log_time_seconds > 30
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The state of {{ $labels.instance }} is over 30 s old"
          runbook_url: "ops/runbooks/alerts.md#lockstepmemberlagging"

      - alert: LockstepStateDiverged
        expr: lockstep_engine_hash_reports_contradicted_total > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has seen a state hash that differs from its own"
          runbook_url: "ops/runbooks/alerts.md#lockstepstatediverged"

      - alert: LockstepSnapshotFailed
        expr: increase(lockstep_engine_snapshots_failed_total[2h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not write a snapshot"
          runbook_url: "ops/runbooks/alerts.md#lockstepsnapshotfailed"

      - alert: LockstepLogNotSynced
        expr: lockstep_log_unsynced_age_seconds > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not fsynced its log for 5 s"
          runbook_url: "ops/runbooks/alerts.md#locksteplognotsynced"

      - alert: LockstepDiskFullInAWeek
        expr: lockstep_disk_time_left_seconds < 7 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within a week"
          runbook_url: "ops/runbooks/alerts.md#lockstepdiskfullinaweek"

      - alert: LockstepDiskFillingUp
        expr: predict_linear(lockstep_disk_free_bytes[1h], 4 * 3600) < 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within four hours"
          runbook_url: "ops/runbooks/alerts.md#lockstepdiskfillingup"

      - alert: LockstepDiskLow
        expr: lockstep_disk_free_bytes < 2 * 1024 ^ 3
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has less than 2 GiB of free disk space"
          runbook_url: "ops/runbooks/alerts.md#lockstepdisklow"

      - alert: LockstepBackupLagging
        expr: lockstep_backup_position < on (cell) group_left () max by (cell) (lockstep_engine_position offset 1m)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The backup {{ $labels.instance }} is over a minute behind"
          runbook_url: "ops/runbooks/alerts.md#lockstepbackuplagging"

      - alert: LockstepOffsiteStale
        expr: time() - lockstep_offsite_last_success_timestamp_seconds > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has uploaded no new log entries for 10 minutes"
          runbook_url: "ops/runbooks/alerts.md#lockstepoffsitestale"

  - name: lockstep-connectors
    rules:
      - alert: LockstepConnectorDown
        expr: max by (cell, stage, connector) (lockstep_connect_state{state="ACTIVE"}) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "No instance of the connector {{ $labels.connector }} is active"
          runbook_url: "ops/runbooks/alerts.md#lockstepconnectordown"

      - alert: LockstepConnectorLagging
        expr: max by (cell, stage, connector) (lockstep_connect_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The connector {{ $labels.connector }} is over a minute behind"
          runbook_url: "ops/runbooks/alerts.md#lockstepconnectorlagging"

      - alert: LockstepConnectorRestarting
        expr: increase(lockstep_connect_failures_total[15m]) > 5
        labels: {severity: warning}
        annotations:
          summary: "The connector {{ $labels.connector }} of {{ $labels.instance }} keeps failing"
          runbook_url: "ops/runbooks/alerts.md#lockstepconnectorrestarting"

      - alert: LockstepNotificationsFailing
        expr: max by (cell, stage, channel) (lockstep_notify_failing) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Notifications by {{ $labels.channel }} are not being delivered"
          runbook_url: "ops/runbooks/alerts.md#lockstepnotificationsfailing"

  - name: lockstep-firm
    rules:
      - alert: LockstepCellWithoutBudget
        expr: max by (stage, name) (lockstep_risk_budget_valid) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The cell {{ $labels.name }} has no valid risk budget, and only reduces positions"
          runbook_url: "ops/runbooks/alerts.md#lockstepcellwithoutbudget"

      - alert: LockstepFirmLimitExceeded
        expr: max by (stage, kind, name) (lockstep_risk_used + lockstep_risk_unmanaged - lockstep_risk_limit) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The firm exceeds its {{ $labels.kind }} limit {{ $labels.name }}"
          runbook_url: "ops/runbooks/alerts.md#lockstepfirmlimitexceeded"

  - name: lockstep-monitoring
    rules:
      - alert: LockstepProcessDown
        expr: up{job="lockstep"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not respond"
          runbook_url: "ops/runbooks/alerts.md#lockstepprocessdown"

      - alert: LockstepNoTargets
        expr: absent(up{job="lockstep"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus scrapes no Lockstep process"
          runbook_url: "ops/runbooks/alerts.md#lockstepnotargets"

      - alert: LockstepHeartbeat
        expr: vector(1)
        labels: {severity: none}
        annotations:
          summary: "Alerting works"
          runbook_url: "ops/runbooks/alerts.md#lockstepheartbeat"

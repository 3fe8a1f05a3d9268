# promtool test rules ops/prometheus/alerts-test.yml
# Each test has one sample a minute. Its alert must be silent at minute 3 and fire at minute 10.
rule_files: [alerts.yml]
tests:
  - name: TradingRestricted
    interval: 1m
    input_series:
      - &leader {series: 'lockstep_engine_leader{instance="a"}', values: 1x25}
      - &follower {series: 'lockstep_engine_leader{instance="b"}', values: 0x25}
      - {series: 'lockstep_trading_restriction{instance="a",scope="everything",state="HALTED",cause="DAILY_LOSS"}', values: _x4 1x20}
      - {series: 'lockstep_trading_restriction{instance="b",scope="account 0",state="HALTED",cause="COMMAND"}', values: 1x25}
    alert_rule_test:
      - {alertname: LockstepTradingRestricted, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepTradingRestricted
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, scope: "everything", state: "HALTED", cause: "DAILY_LOSS"}
            exp_annotations:
              summary: "Trading is HALTED on everything, cause DAILY_LOSS"
              runbook_url: "ops/runbooks/alerts.md#locksteptradingrestricted"

  - name: LedgerDifference
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_trading_restriction{instance="a",scope="account 0",state="HALTED",cause="DIFFERENCE"}', values: _x4 1x20}
      - {series: 'lockstep_trading_restriction{instance="a",scope="account 1",state="HALTED",cause="COMMAND"}', values: 1x25}
    alert_rule_test:
      - {alertname: LockstepLedgerDifference, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepLedgerDifference
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, scope: "account 0"}
            exp_annotations:
              summary: "The ledger and the venue disagree on account 0"
              runbook_url: "ops/runbooks/alerts.md#lockstepledgerdifference"

  - name: Liquidation
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_trading_restriction{instance="a",scope="BTCUSDT.usdm#1",state="HALTED",cause="EXCHANGE_MADE_FILL"}', values: _x4 1x20}
    alert_rule_test:
      - {alertname: LockstepLiquidation, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepLiquidation
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, scope: "BTCUSDT.usdm#1"}
            exp_annotations:
              summary: "The venue liquidated or deleveraged a position on BTCUSDT.usdm#1"
              runbook_url: "ops/runbooks/alerts.md#lockstepliquidation"

  - name: LossLimitNearlyUsed
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_limit_used{instance="a",scope="everything",limit="DAILY_LOSS_UNITS"}', values: 40x4 41x20}
      - {series: 'lockstep_limit{instance="a",scope="everything",limit="DAILY_LOSS_UNITS"}', values: 50x25}
    alert_rule_test:
      - {alertname: LockstepLossLimitNearlyUsed, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepLossLimitNearlyUsed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, scope: "everything", limit: "DAILY_LOSS_UNITS"}
            exp_annotations:
              summary: "everything has used over 80% of DAILY_LOSS_UNITS"
              runbook_url: "ops/runbooks/alerts.md#locksteplosslimitnearlyused"

  - name: ExposureLimitNearlyUsed
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_limit_used{instance="a",scope="account 1",limit="MARGIN_USE_PPM"}', values: 0.4x3 0.46x20}
      - {series: 'lockstep_limit{instance="a",scope="account 1",limit="MARGIN_USE_PPM"}', values: 0.5x25}
    alert_rule_test:
      - {alertname: LockstepExposureLimitNearlyUsed, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepExposureLimitNearlyUsed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, scope: "account 1", limit: "MARGIN_USE_PPM"}
            exp_annotations:
              summary: "account 1 has used over 90% of MARGIN_USE_PPM"
              runbook_url: "ops/runbooks/alerts.md#lockstepexposurelimitnearlyused"

  - name: LiveWithoutLossLimit
    interval: 1m
    input_series:
      - {series: 'lockstep_account_environment{instance="a",account="0",environment="LIVE"}', values: 0x3 1x20}
      - {series: 'lockstep_account_environment{cell="limited",instance="c",account="0",environment="LIVE"}', values: 1x25}
      - {series: 'lockstep_limit{cell="limited",instance="c",scope="everything",limit="DRAWDOWN_UNITS"}', values: 50x25}
    alert_rule_test:
      - {alertname: LockstepLiveWithoutLossLimit, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepLiveWithoutLossLimit
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The cell trades real money without any loss limit"
              runbook_url: "ops/runbooks/alerts.md#locksteplivewithoutlosslimit"

  - name: StrategyFaulted
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_strategy_state{instance="a",strategy="maker",state="FAULTED"}', values: 0x4 1x20}
    alert_rule_test:
      - {alertname: LockstepStrategyFaulted, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepStrategyFaulted
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, strategy: "maker"}
            exp_annotations:
              summary: "Strategy maker threw an exception"
              runbook_url: "ops/runbooks/alerts.md#lockstepstrategyfaulted"

  - name: OrdersInDoubt
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_orders_in_doubt{instance="a",shard="BTCUSDT.spot#0"}', values: 0x2 2x20}
    alert_rule_test:
      - {alertname: LockstepOrdersInDoubt, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepOrdersInDoubt
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, shard: "BTCUSDT.spot#0"}
            exp_annotations:
              summary: "Orders on BTCUSDT.spot#0 are in doubt"
              runbook_url: "ops/runbooks/alerts.md#lockstepordersindoubt"

  - name: MarketDataStale
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_market_data_state{instance="a",instrument="BTCUSDT.spot",state="STALE"}', values: 0x2 1x20}
    alert_rule_test:
      - {alertname: LockstepMarketDataStale, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepMarketDataStale
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instrument: "BTCUSDT.spot"}
            exp_annotations:
              summary: "The market data of BTCUSDT.spot is stale"
              runbook_url: "ops/runbooks/alerts.md#lockstepmarketdatastale"

  - name: MarketDataOld
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_market_data_age_seconds{instance="a",instrument="BTCUSDT.spot"}', values: 1x4 31x20}
    alert_rule_test:
      - {alertname: LockstepMarketDataOld, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepMarketDataOld
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instrument: "BTCUSDT.spot"}
            exp_annotations:
              summary: "No feed has updated BTCUSDT.spot for 30 s"
              runbook_url: "ops/runbooks/alerts.md#lockstepmarketdataold"

  - name: NoGatewayTrading
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_gateway_trading{instance="g1",account="0"}', values: 1x2 0x20}
      - {series: 'lockstep_gateway_trading{instance="g2",account="0"}', values: 0x25}
      - {series: 'lockstep_gateway_trading{instance="g1",account="1"}', values: 0x25}
      - {series: 'lockstep_gateway_trading{instance="g2",account="1"}', values: 1x25}
    alert_rule_test:
      - {alertname: LockstepNoGatewayTrading, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepNoGatewayTrading
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, account: "0"}
            exp_annotations:
              summary: "No gateway can send the orders of account 0"
              runbook_url: "ops/runbooks/alerts.md#lockstepnogatewaytrading"

  - name: UnprotectedPosition
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_leader{instance="m0"}', values: 1x24}
      - {series: 'lockstep_position_unprotected{instance="m0",shard="s",owner="trend",cause="KILLED"}', values: _x4 1x20}
    alert_rule_test:
      - {alertname: LockstepUnprotectedPosition, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepUnprotectedPosition
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, shard: "s", owner: "trend", cause: "KILLED"}
            exp_annotations:
              summary: "The stop of trend on s cannot work: KILLED"
              runbook_url: "ops/runbooks/alerts.md#lockstepunprotectedposition"

  - name: UnhedgedPosition
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_leader{instance="m0"}', values: 1x24}
      - {series: 'lockstep_hedge_problem{instance="m0",owner="carry",shard="s",problem="UNHEDGED",leg="p",cause="HALTED"}', values: _x4 1x20}
    alert_rule_test:
      - {alertname: LockstepUnhedgedPosition, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepUnhedgedPosition
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, owner: "carry", shard: "s", leg: "p", cause: "HALTED"}
            exp_annotations:
              summary: "A position of carry is unhedged, and waits for p: HALTED"
              runbook_url: "ops/runbooks/alerts.md#lockstepunhedgedposition"

  - name: HedgeBlocked
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_leader{instance="m0"}', values: 1x24}
      - {series: 'lockstep_hedge_problem{instance="m0",owner="carry",shard="s",problem="PAUSED",leg="p",cause="FAILED_HEDGES"}', values: _x4 1x20}
    alert_rule_test:
      - {alertname: LockstepHedgeBlocked, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepHedgeBlocked
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, owner: "carry", shard: "s", problem: "PAUSED"}
            exp_annotations:
              summary: "The hedged position of carry on s needs attention: PAUSED"
              runbook_url: "ops/runbooks/alerts.md#lockstephedgeblocked"

  - name: NearLiquidation
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_leader{instance="m0"}', values: 1x24}
      - {series: 'lockstep_margin_needed{instance="m0",shard="p",account="1",asset="USDT"}', values: _x4 1x20}
    alert_rule_test:
      - {alertname: LockstepNearLiquidation, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepNearLiquidation
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, shard: "p", account: "1", asset: "USDT"}
            exp_annotations:
              summary: "p is near liquidation: account 1 needs 1 USDT more margin"
              runbook_url: "ops/runbooks/alerts.md#lockstepnearliquidation"

  # The price is stale from minute 6. At minute 20 the position is safe or closed, and from minute 22 the price is stale again.
  - name: NearLiquidationWithAStalePrice
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_leader{instance="m0"}', values: 1x11 0 1x12}
      - {series: 'lockstep_margin_needed{instance="m0",shard="p",account="1",asset="USDT"}', values: _x4 5 7 stale}
      - {series: 'lockstep_liquidation_distance_unknown{instance="m0",shard="p"}', values: _x6 1x13 stale _ 1x3}
      - {series: 'lockstep_liquidation_distance_unknown{instance="m0",shard="other"}', values: 1x25}
    alert_rule_test:
      - {alertname: LockstepNearLiquidation, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepNearLiquidation
        eval_time: 19m
        exp_alerts:
          - exp_labels: {severity: warning, shard: "p", account: "1", asset: "USDT"}
            exp_annotations:
              summary: "p is near liquidation: account 1 needs 7 USDT more margin"
              runbook_url: "ops/runbooks/alerts.md#lockstepnearliquidation"
      - {alertname: LockstepNearLiquidation, eval_time: 20m, exp_alerts: []}
      - {alertname: LockstepNearLiquidation, eval_time: 23m, exp_alerts: []}

  - name: GateClosed
    interval: 1m
    input_series:
      - {series: 'lockstep_gateway_gate_closed{instance="g1",account="0"}', values: 0x4 1x20}
    alert_rule_test:
      - {alertname: LockstepGateClosed, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepGateClosed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "g1", account: "0"}
            exp_annotations:
              summary: "The pre-trade check of g1 has blocked account 0"
              runbook_url: "ops/runbooks/alerts.md#lockstepgateclosed"

  - name: KillFile
    interval: 1m
    input_series:
      - {series: 'lockstep_gateway_kill_files{instance="g1"}', values: 0x2 1x20}
    alert_rule_test:
      - {alertname: LockstepKillFile, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepKillFile
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "g1"}
            exp_annotations:
              summary: "A kill file stops orders at g1"
              runbook_url: "ops/runbooks/alerts.md#lockstepkillfile"

  - name: VenueDisconnected
    interval: 1m
    input_series:
      - {series: 'lockstep_feed_venue_up{instance="feed",venue="BINANCE_SPOT"}', values: 1x2 0x20}
    alert_rule_test:
      - {alertname: LockstepVenueDisconnected, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepVenueDisconnected
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "feed", venue: "BINANCE_SPOT"}
            exp_annotations:
              summary: "feed has no connection to its venue"
              runbook_url: "ops/runbooks/alerts.md#lockstepvenuedisconnected"

  - name: VenueRateLimited
    interval: 1m
    input_series:
      - {series: 'lockstep_gateway_venue_stops_total{instance="g1",account="0"}', values: 2x4 3x20}
    alert_rule_test:
      - {alertname: LockstepVenueRateLimited, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepVenueRateLimited
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "g1", account: "0"}
            exp_annotations:
              summary: "The venue has rate-limited account 0 at g1"
              runbook_url: "ops/runbooks/alerts.md#lockstepvenueratelimited"

  - name: VenueClockOffset
    interval: 1m
    input_series:
      - {series: 'lockstep_gateway_venue_clock_offset_seconds{instance="g1",account="0"}', values: 0.01x3 -0.3x20}
    alert_rule_test:
      - {alertname: LockstepVenueClockOffset, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepVenueClockOffset
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "g1", account: "0"}
            exp_annotations:
              summary: "The clock of g1 differs from the venue's by over 250 ms"
              runbook_url: "ops/runbooks/alerts.md#lockstepvenueclockoffset"

  - name: VenueKeyStale
    interval: 1m
    input_series:
      - {series: 'lockstep_gateway_key_stale{instance="g1",account="0"}', values: 0x3 1x20}
    alert_rule_test:
      - {alertname: LockstepVenueKeyStale, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepVenueKeyStale
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "g1", account: "0"}
            exp_annotations:
              summary: "g1 cannot reload the key of account 0"
              runbook_url: "ops/runbooks/alerts.md#lockstepvenuekeystale"

  - name: QuorumLost
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_leader{cell="second",instance="c"}', values: 0x25}
      - {series: 'lockstep_engine_leader{cell="second",instance="d"}', values: 0x4 stale}
      - {series: 'up{cell="second",job="lockstep",instance="c"}', values: 1x25}
    alert_rule_test:
      - {alertname: LockstepQuorumLost, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepQuorumLost
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cell: "second"}
            exp_annotations:
              summary: "No majority of the members responds: the cell processes nothing"
              runbook_url: "ops/runbooks/alerts.md#lockstepquorumlost"

  - name: QuorumLost, in a cell of one member
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_leader{instance="a",process_kind="member"}', values: 1x4 stale}
      - {series: 'up{job="lockstep",instance="a",process_kind="member"}', values: 1x4 0x20}
    alert_rule_test:
      - {alertname: LockstepQuorumLost, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepQuorumLost
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "No majority of the members responds: the cell processes nothing"
              runbook_url: "ops/runbooks/alerts.md#lockstepquorumlost"

  - name: QuorumAtRisk
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_engine_leader{instance="c"}', values: 0x3 stale}
    alert_rule_test:
      - {alertname: LockstepQuorumAtRisk, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepQuorumAtRisk
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "One member is down: a second failure stops the cell"
              runbook_url: "ops/runbooks/alerts.md#lockstepquorumatrisk"

  - name: NoLeader
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_engine_leader{instance="c",cell="second"}', values: 1x3 0x20}
    alert_rule_test:
      - {alertname: LockstepNoLeader, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepNoLeader
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cell: "second"}
            exp_annotations:
              summary: "The cluster has no leader"
              runbook_url: "ops/runbooks/alerts.md#lockstepnoleader"

  - name: LeaderFlapping
    interval: 1m
    input_series:
      - {series: 'lockstep_aeron_cluster_leadership_term{instance="a"}', values: 1 1 2 3 3 4x20}
    alert_rule_test:
      - {alertname: LockstepLeaderFlapping, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepLeaderFlapping
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The cluster had three or more elections in 15 minutes"
              runbook_url: "ops/runbooks/alerts.md#lockstepleaderflapping"

  - name: MemberLagging
    interval: 1m
    input_series:
      - {series: 'lockstep_log_time_seconds{instance="a"}', values: 0+60x25}
      - {series: 'lockstep_log_time_seconds{instance="b"}', values: 0+60x3 180x20}
    alert_rule_test:
      - {alertname: LockstepMemberLagging, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepMemberLagging
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "b"}
            exp_annotations:
              summary: "The state of b is over 30 s old"
              runbook_url: "ops/runbooks/alerts.md#lockstepmemberlagging"

  - name: StateDiverged
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_hash_reports_contradicted_total{instance="a"}', values: 0x4 1x20}
    alert_rule_test:
      - {alertname: LockstepStateDiverged, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepStateDiverged
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "a"}
            exp_annotations:
              summary: "a has seen a state hash that differs from its own"
              runbook_url: "ops/runbooks/alerts.md#lockstepstatediverged"

  - name: SnapshotFailed
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_snapshots_failed_total{instance="a"}', values: 0x4 1x20}
    alert_rule_test:
      - {alertname: LockstepSnapshotFailed, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepSnapshotFailed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "a"}
            exp_annotations:
              summary: "a could not write a snapshot"
              runbook_url: "ops/runbooks/alerts.md#lockstepsnapshotfailed"

  - name: LogNotSynced
    interval: 1m
    input_series:
      - {series: 'lockstep_log_unsynced_age_seconds{instance="a"}', values: 0.1x4 6x20}
    alert_rule_test:
      - {alertname: LockstepLogNotSynced, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepLogNotSynced
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "a"}
            exp_annotations:
              summary: "a has not fsynced its log for 5 s"
              runbook_url: "ops/runbooks/alerts.md#locksteplognotsynced"

  - name: DiskFullInAWeek
    interval: 1m
    input_series:
      - {series: 'lockstep_disk_time_left_seconds{instance="a"}', values: 518400x70}
      - {series: 'lockstep_disk_time_left_seconds{instance="b"}', values: 691200x70}
    alert_rule_test:
      - {alertname: LockstepDiskFullInAWeek, eval_time: 30m, exp_alerts: []}
      - alertname: LockstepDiskFullInAWeek
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "a"}
            exp_annotations:
              summary: "The disk of a will be full within a week"
              runbook_url: "ops/runbooks/alerts.md#lockstepdiskfullinaweek"

  - name: DiskFillingUp
    interval: 1m
    input_series:
      - {series: 'lockstep_disk_free_bytes{instance="a"}', values: 50e9-1e9x25}
      - {series: 'lockstep_disk_free_bytes{instance="b"}', values: 50e9-1e6x25}
    alert_rule_test:
      - {alertname: LockstepDiskFillingUp, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepDiskFillingUp
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "a"}
            exp_annotations:
              summary: "The disk of a will be full within four hours"
              runbook_url: "ops/runbooks/alerts.md#lockstepdiskfillingup"

  - name: DiskLow
    interval: 1m
    input_series:
      - {series: 'lockstep_disk_free_bytes{instance="a"}', values: 3e9x4 2e9x20}
    alert_rule_test:
      - {alertname: LockstepDiskLow, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepDiskLow
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "a"}
            exp_annotations:
              summary: "a has less than 2 GiB of free disk space"
              runbook_url: "ops/runbooks/alerts.md#lockstepdisklow"

  - name: BackupLagging
    interval: 1m
    input_series:
      - {series: 'lockstep_engine_position{instance="a"}', values: 0+1000x25}
      - {series: 'lockstep_backup_position{instance="backup"}', values: 0+1000x2 2000x22}
      - {series: 'lockstep_backup_position{instance="current"}', values: 0+1000x25}
    alert_rule_test:
      - {alertname: LockstepBackupLagging, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepBackupLagging
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "backup"}
            exp_annotations:
              summary: "The backup backup is over a minute behind"
              runbook_url: "ops/runbooks/alerts.md#lockstepbackuplagging"

  - name: OffsiteStale
    interval: 1m
    input_series:
      - {series: 'lockstep_offsite_last_success_timestamp_seconds{instance="stuck"}', values: 0+60x2 120x20}
      - {series: 'lockstep_offsite_last_success_timestamp_seconds{instance="working"}', values: 0+60x22}
    alert_rule_test:
      - {alertname: LockstepOffsiteStale, eval_time: 9m, exp_alerts: []}
      - alertname: LockstepOffsiteStale
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "stuck"}
            exp_annotations:
              summary: "stuck has uploaded no new log entries for 10 minutes"
              runbook_url: "ops/runbooks/alerts.md#lockstepoffsitestale"

  - name: BotDown
    interval: 1m
    input_series:
      - {series: 'lockstep_runner_bot_up{bot="cross"}', values: 1x4 0 0 0 1 0 0 0 1 0 0 0 1}
      - {series: 'lockstep_runner_bot_up{bot="restarted-once"}', values: 1x12 0 1x5}
    alert_rule_test:
      - {alertname: LockstepBotDown, eval_time: 6m, exp_alerts: []}
      - alertname: LockstepBotDown
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, bot: "cross"}
            exp_annotations:
              summary: "The bot cross should run, but keeps failing"
              runbook_url: "ops/runbooks/alerts.md#lockstepbotdown"

  - name: NotificationsFailing
    interval: 1m
    input_series:
      - {series: 'lockstep_notify_failing{channel="email"}', values: 0x2 1x20}
      - {series: 'lockstep_notify_failing{channel="slack"}', values: 0x12 1x2 0x5}
    alert_rule_test:
      - {alertname: LockstepNotificationsFailing, eval_time: 6m, exp_alerts: []}
      - alertname: LockstepNotificationsFailing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, channel: "email"}
            exp_annotations:
              summary: "Notifications by email are not being delivered"
              runbook_url: "ops/runbooks/alerts.md#lockstepnotificationsfailing"

  - name: ConnectorDown
    interval: 1m
    input_series:
      - {series: 'lockstep_connect_state{instance="c1",connector="kafka",state="ACTIVE"}', values: 1x2 0x20}
      - {series: 'lockstep_connect_state{instance="c1",connector="redis",state="ACTIVE"}', values: 0x25}
      - {series: 'lockstep_connect_state{instance="c2",connector="redis",state="ACTIVE"}', values: 1x25}
    alert_rule_test:
      - {alertname: LockstepConnectorDown, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepConnectorDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, connector: "kafka"}
            exp_annotations:
              summary: "No instance of the connector kafka is active"
              runbook_url: "ops/runbooks/alerts.md#lockstepconnectordown"

  - name: ConnectorLagging
    interval: 1m
    input_series:
      - {series: 'lockstep_connect_lag_seconds{instance="c1",connector="postgres"}', values: 1x3 61x20}
    alert_rule_test:
      - {alertname: LockstepConnectorLagging, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepConnectorLagging
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, connector: "postgres"}
            exp_annotations:
              summary: "The connector postgres is over a minute behind"
              runbook_url: "ops/runbooks/alerts.md#lockstepconnectorlagging"

  - name: ConnectorRestarting
    interval: 1m
    input_series:
      - {series: 'lockstep_connect_failures_total{instance="c1",connector="kafka"}', values: 0x3 2+2x20}
    alert_rule_test:
      - {alertname: LockstepConnectorRestarting, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepConnectorRestarting
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: "c1", connector: "kafka"}
            exp_annotations:
              summary: "The connector kafka of c1 keeps failing"
              runbook_url: "ops/runbooks/alerts.md#lockstepconnectorrestarting"

  - name: ProcessDown
    interval: 1m
    input_series:
      - {series: 'up{job="lockstep",instance="b"}', values: 1x2 0x20}
    alert_rule_test:
      - {alertname: LockstepProcessDown, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepProcessDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, instance: "b", job: "lockstep"}
            exp_annotations:
              summary: "b does not respond"
              runbook_url: "ops/runbooks/alerts.md#lockstepprocessdown"

  - name: NoTargets
    interval: 1m
    input_series:
      - {series: 'up{job="lockstep",instance="a"}', values: 1x3 stale}
    alert_rule_test:
      - {alertname: LockstepNoTargets, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepNoTargets
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, job: "lockstep"}
            exp_annotations:
              summary: "Prometheus scrapes no Lockstep process"
              runbook_url: "ops/runbooks/alerts.md#lockstepnotargets"

  - name: NoGatewayTrading, when all gateways are down and export nothing
    interval: 1m
    input_series:
      - *leader
      - *follower
      - {series: 'lockstep_account_leased{instance="a",account="0"}', values: 1x3 0x20}
    alert_rule_test:
      - {alertname: LockstepNoGatewayTrading, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepNoGatewayTrading
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, account: "0"}
            exp_annotations:
              summary: "No gateway can send the orders of account 0"
              runbook_url: "ops/runbooks/alerts.md#lockstepnogatewaytrading"

  - name: QuorumLost, when all members are down and export nothing
    interval: 1m
    input_series:
      - {series: 'up{stage="prod",job="lockstep",instance="a"}', values: 1x3 0x20}
      - {series: 'lockstep_engine_leader{stage="prod",instance="a"}', values: 1x3 stale}
      - {series: 'lockstep_engine_leader{stage="prod",instance="b"}', values: 0x3 stale}
    alert_rule_test:
      - {alertname: LockstepQuorumLost, eval_time: 3m, exp_alerts: []}
      - alertname: LockstepQuorumLost
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, stage: "prod"}
            exp_annotations:
              summary: "No majority of the members responds: the cell processes nothing"
              runbook_url: "ops/runbooks/alerts.md#lockstepquorumlost"

  - name: CellWithoutBudget, only when no risk service sees a valid one
    interval: 1m
    input_series:
      - {series: 'lockstep_risk_budget_valid{instance="a",name="alts"}', values: 1x5 0x10}
      - {series: 'lockstep_risk_budget_valid{instance="b",name="alts"}', values: 0x15}
    alert_rule_test:
      - {alertname: LockstepCellWithoutBudget, eval_time: 4m, exp_alerts: []}
      - alertname: LockstepCellWithoutBudget
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, name: alts}
            exp_annotations:
              summary: "The cell alts has no valid risk budget, and only reduces positions"
              runbook_url: "ops/runbooks/alerts.md#lockstepcellwithoutbudget"

  - name: FirmLimitExceeded, by a deposit on top of a fully used limit
    interval: 1m
    input_series:
      - {series: 'lockstep_risk_limit{instance="a",kind="ASSET",name="BTC"}', values: 5000x15}
      - {series: 'lockstep_risk_used{instance="a",kind="ASSET",name="BTC"}', values: 5000x15}
      - {series: 'lockstep_risk_unmanaged{instance="a",kind="ASSET",name="BTC"}', values: 0x5 100x10}
    alert_rule_test:
      - {alertname: LockstepFirmLimitExceeded, eval_time: 4m, exp_alerts: []}
      - alertname: LockstepFirmLimitExceeded
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, kind: ASSET, name: BTC}
            exp_annotations:
              summary: "The firm exceeds its ASSET limit BTC"
              runbook_url: "ops/runbooks/alerts.md#lockstepfirmlimitexceeded"

  - name: Heartbeat
    interval: 1m
    alert_rule_test:
      - alertname: LockstepHeartbeat
        eval_time: 0m
        exp_alerts:
          - exp_labels: {severity: none}
            exp_annotations:
              summary: "Alerting works"
              runbook_url: "ops/runbooks/alerts.md#lockstepheartbeat"

CREATE VIEW orders AS
SELECT DISTINCT ON (order_id)
    order_id, min(time) OVER (PARTITION BY order_id) AS created_at, time AS updated_at, shard, account, strategy, side, type,
    time_in_force, price, trigger_price, quantity, filled, state, ended, reason, attempt AS attempts
FROM order_updates
ORDER BY order_id, log_position DESC, log_index DESC;
COMMENT ON VIEW orders IS 'The latest state of each order. strategy is null for an operator''s order.';

CREATE VIEW positions AS
SELECT DISTINCT ON (shard_id)
    shard, account, quantity, cost, realised_pnl, unrealised_pnl, fees, funding, settle_asset, time AS updated_at
FROM position_updates
ORDER BY shard_id, log_position DESC, log_index DESC;
COMMENT ON VIEW positions IS 'The latest position of each shard. unrealised_pnl is as of updated_at.';

CREATE VIEW balances AS
SELECT DISTINCT ON (account, asset) account, asset, balance, time AS updated_at
FROM balance_updates
ORDER BY account, asset, log_position DESC, log_index DESC;
COMMENT ON VIEW balances IS 'The latest balance of each wallet.';

CREATE VIEW trade_history AS
SELECT time, instrument, account, strategy, side, price, quantity, liquidity, fee, fee_asset, realised_pnl, settle_asset, order_id,
    trade_id, origin
FROM fills;
COMMENT ON VIEW trade_history IS 'Every trade, with its fee and realised PnL.';

-- From the postings, so that it always agrees with the ledger. Funding belongs to the strategy that traded the shard last.
CREATE VIEW pnl AS
SELECT p.time, p.log_position, p.owner AS shard, p.account,
    CASE p.reason
        WHEN 'FILL' THEN f.strategy
        ELSE (SELECT strategy FROM fills
              WHERE shard_id = p.owner_id AND order_id <> 0 AND time <= p.time AND log_position < p.log_position
              ORDER BY time DESC, log_position DESC, log_index DESC LIMIT 1)
    END AS strategy,
    p.asset,
    CASE p.kind WHEN 'REALISED' THEN -p.amount ELSE 0 END AS realised,
    CASE p.kind WHEN 'FEES' THEN p.amount ELSE 0 END AS fees,
    CASE p.kind WHEN 'FUNDING' THEN -p.amount ELSE 0 END AS funding,
    -p.amount AS net
FROM postings p
LEFT JOIN fills f
    ON p.reason = 'FILL' AND f.time = p.time AND f.log_position = p.log_position AND f.shard_id = p.owner_id AND f.trade_id = p.reference
WHERE p.kind IN ('REALISED', 'FEES', 'FUNDING');
COMMENT ON VIEW pnl IS 'Every change of realised PnL: net = realised - fees + funding. It leaves out unrealised PnL.';

CREATE VIEW daily_pnl AS
SELECT (time AT TIME ZONE 'UTC')::date AS day, strategy, shard, account, asset,
    sum(realised) AS realised, sum(fees) AS fees, sum(funding) AS funding, sum(net) AS net
FROM pnl
GROUP BY day, strategy, shard, account, asset;
COMMENT ON VIEW daily_pnl IS 'pnl by UTC day.';

CREATE VIEW daily_fees AS
SELECT (time AT TIME ZONE 'UTC')::date AS day, account, instrument, liquidity, fee_asset,
    count(*) AS trades, sum(quantity) AS quantity, sum(fee) AS fees
FROM fills
GROUP BY day, account, instrument, liquidity, fee_asset;
COMMENT ON VIEW daily_fees IS 'Fees by UTC day, in the asset in which the venue charged them. A rebate is negative.';

-- A run's rows have the same number of earlier ends.
CREATE VIEW strategy_runs AS
SELECT strategy, min(time) AS started_at, max(time) FILTER (WHERE state IN ('STOPPED', 'FAULTED')) AS ended_at,
    (array_agg(state ORDER BY log_position DESC, log_index DESC))[1] AS state
FROM (
    SELECT *, count(*) FILTER (WHERE state IN ('STOPPED', 'FAULTED')) OVER (
        PARTITION BY strategy_id ORDER BY log_position, log_index ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS run
    FROM strategy_updates) AS updates
GROUP BY strategy_id, strategy, run
HAVING bool_or(state NOT IN ('STOPPED', 'FAULTED'));
COMMENT ON VIEW strategy_runs IS 'Each run of a strategy, from its start to its stop or fault. ended_at is null while it lasts.';

-- Every table is append-only. A row is one event, identified by its log position and index; time is the log's, in microseconds.
-- The placeholder is PARTITION BY RANGE (time) on plain PostgreSQL, and empty with TimescaleDB.

CREATE TABLE log_cursor (
    only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
    cell text NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    updated_at timestamptz NOT NULL
);
COMMENT ON TABLE log_cursor IS 'The tables hold all events up to here.';
INSERT INTO log_cursor VALUES (true, '', 0, 2147483647, now());

CREATE TABLE order_updates (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    order_id bigint NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    strategy text,
    side text NOT NULL,
    type text NOT NULL,
    time_in_force text NOT NULL,
    price numeric,
    trigger_price numeric,
    quantity numeric NOT NULL,
    filled numeric NOT NULL,
    state text NOT NULL,
    ended boolean NOT NULL,
    reason text,
    attempt integer NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE order_updates IS 'Every change of an order. The view orders has the latest.';

CREATE TABLE order_rejections (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    order_id bigint NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    strategy text,
    side text NOT NULL,
    price numeric,
    quantity numeric NOT NULL,
    reason text NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE order_rejections IS 'Orders, amendments and cancels that the engine rejected.';

CREATE TABLE decisions (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    order_id bigint NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    strategy text,
    action text NOT NULL,
    side text NOT NULL,
    price numeric,
    quantity numeric NOT NULL,
    reason text,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE decisions IS 'Every proposal of a strategy or operator. The reason is null if it was accepted.';

CREATE TABLE attempts (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    order_id bigint NOT NULL,
    attempt integer NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    strategy text,
    side text NOT NULL,
    type text NOT NULL,
    time_in_force text NOT NULL,
    post_only boolean NOT NULL,
    reduce_only boolean NOT NULL,
    price numeric,
    quantity numeric NOT NULL,
    gateway_id integer NOT NULL,
    deadline timestamptz NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE attempts IS 'Every attempt that the engine handed to a gateway.';

CREATE TABLE attempt_updates (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    order_id bigint NOT NULL,
    attempt integer NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    state text NOT NULL,
    filled numeric NOT NULL,
    place_request text NOT NULL,
    cancel_request text NOT NULL,
    venue_order_id bigint NOT NULL,
    venue_code integer NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE attempt_updates IS 'Every change of an attempt.';

CREATE TABLE attempt_requests (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    order_id bigint NOT NULL,
    attempt integer NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    action text NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE attempt_requests IS 'Requests to a gateway to cancel or resolve an attempt.';

CREATE TABLE execution_reports (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    order_id bigint NOT NULL,
    attempt integer NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    kind text NOT NULL,
    side text NOT NULL,
    price numeric,
    quantity numeric,
    fee numeric,
    fee_asset text,
    trade_id bigint NOT NULL,
    venue_order_id bigint NOT NULL,
    venue_code integer NOT NULL,
    venue_time timestamptz,
    ignored_because text,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE execution_reports IS 'What gateways reported. A trade can be reported twice: use fills for accounting.';

CREATE TABLE fills (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    order_id bigint NOT NULL,
    attempt integer NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    instrument text NOT NULL,
    strategy text,
    trade_id bigint NOT NULL,
    side text NOT NULL,
    price numeric NOT NULL,
    quantity numeric NOT NULL,
    liquidity text NOT NULL,
    fee numeric NOT NULL,
    fee_asset text NOT NULL,
    realised_pnl numeric NOT NULL,
    settle_asset text NOT NULL,
    origin text NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE fills IS 'Every trade, exactly once. realised_pnl is in settle_asset, before fees.';

CREATE TABLE postings (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    entry integer NOT NULL,
    account integer NOT NULL,
    reason text NOT NULL,
    reference bigint NOT NULL,
    kind text NOT NULL,
    owner_id integer NOT NULL,
    owner text NOT NULL,
    asset text NOT NULL,
    amount numeric NOT NULL,
    PRIMARY KEY (time, log_position, log_index, entry)
) ${partitioning};
COMMENT ON TABLE postings IS 'The double-entry ledger. The entries of one event sum to zero for each asset; a debit is positive.';

CREATE TABLE position_updates (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    shard_id integer NOT NULL,
    shard text NOT NULL,
    account integer NOT NULL,
    quantity numeric NOT NULL,
    cost numeric NOT NULL,
    realised_pnl numeric NOT NULL,
    unrealised_pnl numeric NOT NULL,
    fees numeric NOT NULL,
    funding numeric NOT NULL,
    settle_asset text NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE position_updates IS 'A position after each fill, funding payment or correction. Amounts are running totals in settle_asset.';

CREATE TABLE balance_updates (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    account integer NOT NULL,
    asset text NOT NULL,
    balance numeric NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE balance_updates IS 'A wallet balance after each change.';

CREATE TABLE bars (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    instrument text NOT NULL,
    start timestamptz NOT NULL,
    open numeric NOT NULL,
    high numeric NOT NULL,
    low numeric NOT NULL,
    close numeric NOT NULL,
    volume numeric NOT NULL,
    complete boolean NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE bars IS 'One-minute bars of public trades. start is the beginning of the minute.';

CREATE TABLE strategy_updates (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    strategy_id integer NOT NULL,
    strategy text NOT NULL,
    state text NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE strategy_updates IS 'Every change of a strategy''s state.';

CREATE TABLE audit_trail (
    time timestamptz NOT NULL,
    log_position bigint NOT NULL,
    log_index integer NOT NULL,
    event text NOT NULL,
    principal text,
    text text NOT NULL,
    reason text,
    details jsonb NOT NULL,
    PRIMARY KEY (time, log_position, log_index)
) ${partitioning};
COMMENT ON TABLE audit_trail IS 'Commands, rejected inputs, approvals, halts and all other operational events. details has the whole event.';

CREATE INDEX ON order_updates (order_id);
CREATE INDEX ON attempts (order_id);
CREATE INDEX ON attempt_updates (order_id);
CREATE INDEX ON fills (order_id);
CREATE INDEX ON bars (instrument, start);

DO $$
DECLARE
    timescale regnamespace := (SELECT extnamespace FROM pg_extension WHERE extname = 'timescaledb');
    name text;
BEGIN
    IF timescale IS NOT NULL THEN
        FOREACH name IN ARRAY ARRAY[
            'order_updates', 'order_rejections', 'decisions', 'attempts', 'attempt_updates', 'attempt_requests', 'execution_reports',
            'fills', 'postings', 'position_updates', 'balance_updates', 'bars', 'strategy_updates', 'audit_trail']
        LOOP
            EXECUTE format('SELECT %s.create_hypertable(%L::regclass, ''time''::name, create_default_indexes => false)', timescale, name);
        END LOOP;
    END IF;
END $$;

-- Creates a table's partition for the month (UTC) of a time, unless it exists or the table is a hypertable. ATTACH PARTITION, unlike
-- CREATE TABLE ... PARTITION OF, does not wait for running queries.
CREATE FUNCTION create_partition(parent text, at_time timestamptz) RETURNS void
LANGUAGE plpgsql SET timezone = 'UTC' AS $$
DECLARE
    month timestamptz := date_trunc('month', at_time);
    child text := parent || to_char(month, '_YYYY_MM');
BEGIN
    IF to_regclass(child) IS NULL AND (SELECT relkind FROM pg_class WHERE oid = parent::regclass) = 'p' THEN
        EXECUTE format('CREATE TABLE %I (LIKE %I)', child, parent);
        EXECUTE format('ALTER TABLE %I ATTACH PARTITION %I FOR VALUES FROM (%L) TO (%L)', parent, child, month, month + '1 month');
    END IF;
END $$;

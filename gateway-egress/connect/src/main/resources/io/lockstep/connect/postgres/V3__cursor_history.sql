ALTER TABLE log_cursor ADD COLUMN entry_position bigint, ADD COLUMN entry_time_ns bigint;
COMMENT ON COLUMN log_cursor.entry_time_ns IS 'The timestamp of the log entry at entry_position. It differs in a restored log.';
COMMENT ON COLUMN log_cursor.entry_position IS 'Equals log_position, unless an older connector has moved the cursor.';

CREATE TABLE log_resets (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    time timestamptz NOT NULL DEFAULT now(),
    log_position bigint NOT NULL,
    lost_position bigint NOT NULL,
    entry_time_ns bigint NOT NULL,
    restart_time_ns bigint NOT NULL
);
COMMENT ON TABLE log_resets IS 'Each restore of the cell that undid stored events: those after log_position, up to lost_position.';

CREATE TABLE lost_rows (
    reset_id bigint NOT NULL REFERENCES log_resets,
    table_name text NOT NULL,
    content jsonb NOT NULL
);
COMMENT ON TABLE lost_rows IS 'The rows that a reset removed from the other tables.';

ALTER TABLE log_cursor ADD COLUMN entry_position bigint, ADD COLUMN entry_time_ns bigint;
COMMENT ON COLUMN log_cursor.entry_time_ns IS 'The timestamp of the log entry at entry_position. It differs in a restored log.';
COMMENT ON COLUMN log_cursor.entry_position IS 'Equals log_position, unless an older connector has moved the cursor.';

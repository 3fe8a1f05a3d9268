ALTER TABLE log_cursor ADD COLUMN lacks_owners boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN log_cursor.lacks_owners IS 'True until the connector has added the owners of the open positions that release 0.3.0 wrote.';

UPDATE log_cursor SET lacks_owners = EXISTS (
    SELECT FROM (SELECT DISTINCT ON (shard_id) * FROM position_updates ORDER BY shard_id, log_position DESC, log_index DESC) AS latest
    WHERE owners IS NULL AND quantity <> 0);

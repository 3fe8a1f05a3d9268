ALTER TABLE fills ADD COLUMN venue_time timestamptz;
COMMENT ON COLUMN fills.venue_time IS 'When the venue executed the trade; time is when the cell booked it. Null if unknown.';

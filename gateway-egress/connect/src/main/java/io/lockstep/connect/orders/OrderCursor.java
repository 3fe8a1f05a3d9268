package io.lockstep.connect.orders;

import io.lockstep.connect.runtime.StoredCursor;
import java.time.Instant;
import java.util.Map;

/**
 * Committed together with the results.
 *
 * @param log all commands up to here have a committed result
 * @param offsets the next intent to read, by partition
 * @param idsSince results since this time count for the duplicate check. It advances only while there is no backlog
 */
record OrderCursor(StoredCursor log, Map<Integer, Long> offsets, Instant idsSince) {}

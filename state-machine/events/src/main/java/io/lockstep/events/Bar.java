package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.time.Instant;

/**
 * The public trades of one minute of log time. It follows the first entry of a later minute; a minute without trades has no
 * bar.
 *
 * @param start the beginning of the minute
 * @param complete false if the stream began at a snapshot within the minute, and so may have missed trades
 */
public record Bar(
        @JsonUnwrapped EventHeader header,
        InstrumentRef instrument,
        Instant start,
        BigDecimal open,
        BigDecimal high,
        BigDecimal low,
        BigDecimal close,
        BigDecimal volume,
        boolean complete)
        implements Event {}

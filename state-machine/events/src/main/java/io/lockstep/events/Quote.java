package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;

/** An instrument's best bid or ask changed. */
public record Quote(
        @JsonUnwrapped EventHeader header,
        InstrumentRef instrument,
        BigDecimal bid,
        BigDecimal bidQuantity,
        BigDecimal ask,
        BigDecimal askQuantity)
        implements Event {}

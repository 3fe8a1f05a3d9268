package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.order.Side;
import java.math.BigDecimal;

/**
 * A public trade. Duplicates from redundant feeds are left out; under back pressure a feed merges trades of one side.
 *
 * @param aggressor the side of the taker
 */
public record MarketTrade(
        @JsonUnwrapped EventHeader header,
        InstrumentRef instrument,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long tradeId,
        Side aggressor,
        BigDecimal price,
        BigDecimal quantity)
        implements Event {}

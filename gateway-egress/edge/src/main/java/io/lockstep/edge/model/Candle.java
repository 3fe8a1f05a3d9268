package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonFormat;

@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Candle(long startMillis, Decimal open, Decimal high, Decimal low, Decimal close) {}

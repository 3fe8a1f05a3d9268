package io.lockstep.statemachine.engine.market;

/** A candle in the engine's ticks and lots. */
public record EngineCandle(long openNs, long lengthNs, long open, long high, long low, long close, long volumeLots) {}

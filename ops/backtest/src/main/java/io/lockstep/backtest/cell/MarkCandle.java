package io.lockstep.backtest.cell;

/** The range of a contract's mark price in a period, in the ticks of its feed instrument. */
public record MarkCandle(long openNs, long closeNs, long low, long high) {}

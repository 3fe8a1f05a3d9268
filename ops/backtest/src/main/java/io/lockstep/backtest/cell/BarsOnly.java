package io.lockstep.backtest.cell;

/** A strategy whose class has callbacks for quotes and trades, but that may not need them. */
public interface BarsOnly {
    /** Whether the closes of candles need not be published to it now. */
    boolean ignoresCloses();
}

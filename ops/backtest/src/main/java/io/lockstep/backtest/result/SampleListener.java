package io.lockstep.backtest.result;

import io.lockstep.statemachine.engine.market.Instrument;
import java.util.List;

/** Receives the equity and the open positions at each sample. A later sample with the same time replaces the earlier one. */
@FunctionalInterface
public interface SampleListener {
    /** Only makes the result keep all trades and fills. */
    SampleListener NONE = (_, _, _, _) -> {};

    /** @param valueUnits signed, in 10^-8 of the reporting asset */
    record OpenPosition(Instrument instrument, long lots, long valueUnits) {}

    void onSample(long timeNs, long profitUnits, long equityUnits, List<OpenPosition> positions);
}

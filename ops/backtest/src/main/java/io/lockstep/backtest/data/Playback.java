package io.lockstep.backtest.data;

import io.lockstep.backtest.cell.CandleStep;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A market that is being played, step by step. Used by one thread, in the same memory however long it is. */
public interface Playback extends Closeable {
    /**
     * Goes to the next step.
     *
     * @return false if there is none
     * @throws IOException where the data cannot be read, with what is wrong
     */
    boolean next() throws IOException;

    /** When it happened, in nanoseconds since 1970; never less than at the step before. */
    long timeNs();

    /** Passes the step's events to the market data listener. Candles are not passed this way: see {@link #candles}. */
    void tell();

    /** The candles of this step, to be played after {@link #tell}; null if it has none. */
    default @Nullable CandleStep candles() {
        return null;
    }

    /** How much of the data is behind us, from 0 to 1; below 0 where nobody knows. */
    double progress();
}

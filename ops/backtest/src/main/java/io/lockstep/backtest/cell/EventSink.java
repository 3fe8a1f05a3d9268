package io.lockstep.backtest.cell;

import org.agrona.DirectBuffer;

/** Takes what the engine wants of the venue, and what it says to whoever follows the log: {@code outbox.xml} has both. */
@FunctionalInterface
public interface EventSink {
    /** The bytes are good during the call only. */
    void onEvent(int templateId, DirectBuffer buffer, int offset);
}

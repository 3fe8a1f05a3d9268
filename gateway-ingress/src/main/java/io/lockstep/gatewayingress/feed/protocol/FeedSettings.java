package io.lockstep.gatewayingress.feed.protocol;

import java.util.concurrent.TimeUnit;

/**
 * The times that a deployment chooses.
 *
 * @param silenceNs a connection that delivered nothing for longer is silent, its instruments stale
 * @param heartbeatNs the state of an instrument that is well is repeated after this time
 * @param instrumentsPerLine how many instruments one web socket may bring
 */
public record FeedSettings(long silenceNs, long heartbeatNs, int instrumentsPerLine) {
    /** With at most three streams each, fewer than the 1,024 that Binance allows on one connection. */
    private static final int INSTRUMENTS_PER_LINE = 300;

    public static final FeedSettings STANDARD =
            new FeedSettings(TimeUnit.SECONDS.toNanos(10), TimeUnit.SECONDS.toNanos(1));

    public FeedSettings(long silenceNs, long heartbeatNs) {
        this(silenceNs, heartbeatNs, INSTRUMENTS_PER_LINE);
    }

    public FeedSettings {
        if (silenceNs <= 0 || heartbeatNs <= 0 || instrumentsPerLine <= 0) {
            throw new IllegalArgumentException(
                    "the silence timeout, heartbeat interval and instruments per connection must be positive, but are "
                            + silenceNs + ", " + heartbeatNs + ", " + instrumentsPerLine);
        }
    }
}

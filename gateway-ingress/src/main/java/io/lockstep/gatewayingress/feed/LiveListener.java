package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.Venue;
import java.util.List;
import java.util.Optional;

/** Is told what an exchange sends, beside the market data that a protocol makes of it. */
public interface LiveListener {
    /** For whom market data is enough. */
    LiveListener NONE = new LiveListener() {};

    /**
     * A frame that says something new, after the protocol took it.
     *
     * @param symbol what a {@link FrameKind#DEPTH_SNAPSHOT} is of; empty otherwise
     * @param bytes all of them; good until this returns
     */
    default void onFrame(FrameKind kind, Venue venue, String symbol, byte[] bytes, long receiveTimeNs) {}

    /** The responses with a market's trading rules, from a feed that reports no {@link FrameKind#EXCHANGE_INFO}. */
    default void onRulesPages(Venue venue, List<byte[]> pages) {}

    /** The exchange changed an instrument's rules. */
    default void onRules(FeedInstrument instrument) {}

    /** A {@link StandIns stand-in} for an instrument whose rules are unreadable. It is called on any thread, and again while it is empty. */
    default Optional<FeedInstrument> standIn(InstrumentKey key) {
        return Optional.empty();
    }
}

package io.lockstep.gatewayingress.feed;

/** A market on its way into a protocol core. Driven by one thread. */
public interface Feed extends AutoCloseable {
    /**
     * One round of work, without waiting.
     *
     * @param hasRoom whether what comes of it can be written; a feed that is not live waits while it cannot
     * @return how many things it did
     */
    int poll(long nowNs, boolean hasRoom);

    /** Asks for the snapshot of every book once more: for a recording that begins here. */
    default void renewBooks() {}

    /** Reads the trading rules again soon, if the source is live. */
    default void refreshRules() {}

    /** Whether there will be nothing more. */
    boolean isFinished();

    @Override
    void close();
}

package io.lockstep.benchmarks.cluster;

/** Sessions that are open beside the one that measures. */
interface BackgroundSessions extends AutoCloseable {
    /** Keeps them going; to be called now and then. */
    void poll();

    @Override
    void close();
}

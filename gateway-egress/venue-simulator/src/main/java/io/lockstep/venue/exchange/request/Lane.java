package io.lockstep.venue.exchange.request;

/** Keeps one connection's requests and responses in order, despite latency jitter. */
public final class Lane {
    long lastEntryNs = Long.MIN_VALUE;
    long lastResponseNs = Long.MIN_VALUE;
}

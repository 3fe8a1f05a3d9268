package io.lockstep.connect.notify;

/**
 * A destination's figures since this instance became active.
 *
 * @param sent messages; a digest counts once
 * @param dropped notifications that expired or overflowed the queue
 * @param error empty unless a delivery is being retried
 */
record ChannelStatus(String id, long sent, long failures, long dropped, int pending, String error) {}

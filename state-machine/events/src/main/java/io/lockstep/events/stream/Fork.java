package io.lockstep.events.stream;

/**
 * Where a restored log leaves the history that a reader has followed.
 *
 * @param position the end of the last common entry
 * @param timeNs that entry's timestamp; 0 if it is unknown
 * @param restartNs the timestamp of the first entry of the new history
 */
public record Fork(long position, long timeNs, long restartNs) {}

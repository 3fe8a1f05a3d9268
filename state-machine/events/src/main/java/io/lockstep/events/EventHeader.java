package io.lockstep.events;

import java.time.Instant;

/**
 * Identifies an event. Every reader of a log computes the same header for the same event.
 *
 * @param cell the cell's identity as 16 hex digits; empty in backtests and below behaviour level 6
 * @param position the log position at the end of the entry that caused the event
 * @param index orders the events of one entry; indexes rise, but are not consecutive
 * @param time the leader's timestamp of the entry
 */
public record EventHeader(String cell, long position, int index, Instant time) {}

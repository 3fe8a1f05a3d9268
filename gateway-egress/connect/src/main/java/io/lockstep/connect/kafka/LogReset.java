package io.lockstep.connect.kafka;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Instant;

/**
 * The cell was restored: earlier records with a position above {@code position} are no longer part of its log.
 *
 * @param index follows all events of the last entry that was kept
 * @param time of the first entry of the restored history
 * @param lostPosition how far the lost history was published
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "event")
public record LogReset(String cell, long position, int index, Instant time, long lostPosition) {}

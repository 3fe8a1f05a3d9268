package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * An engine event without a record of its own, such as a new behaviour level.
 *
 * @param messageType the message's name in {@code outbox.xml}
 * @param text the event as one line of English
 */
public record OtherNotice(@JsonUnwrapped EventHeader header, String messageType, String text) implements Notice {}

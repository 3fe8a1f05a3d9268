package io.lockstep.testkit;

import io.lockstep.statemachine.wire.LogInputs;
import org.agrona.DirectBuffer;

/**
 * An input that any engine can apply, now or later.
 *
 * @param data the message or the principal, as a copy
 */
public record LoggedInput(Kind kind, long position, long timeNs, long sessionId, DirectBuffer data) {
    public enum Kind {
        SESSION_OPENED,
        SESSION_CLOSED,
        MESSAGE,
        TIMER
    }

    public boolean isMessage() {
        return kind == Kind.MESSAGE;
    }

    public void applyTo(LogInputs engine) {
        switch (kind) {
            case SESSION_OPENED -> engine.onSessionOpened(position, timeNs, sessionId, data.byteArray());
            case SESSION_CLOSED -> engine.onSessionClosed(position, timeNs, sessionId);
            case MESSAGE -> engine.onMessage(position, timeNs, sessionId, data, 0, data.capacity());
            case TIMER -> engine.onTimer(position, timeNs);
        }
    }
}

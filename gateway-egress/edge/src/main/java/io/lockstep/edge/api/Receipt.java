package io.lockstep.edge.api;

import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.RejectReason;
import java.util.function.Function;

/**
 * What a response reports beside the outcome of its command. Empty texts are omitted.
 *
 * @param value the value as it was understood, with its unit
 * @param rejectionDetails the limit and the value behind a rejection
 */
record Receipt(String value, String warning, Function<RejectReason, String> rejectionDetails) {
    static final Receipt EMPTY = new Receipt("", "", reason -> "");

    /** Echoes a value that was given as text. */
    static Receipt of(String name, Unit unit, String text, long value) {
        return new Receipt(
                unit.format(value), unit.warning(name, text).orElse(""), reason -> name + " = " + unit.format(value));
    }

    Receipt withWarning(String newWarning) {
        return new Receipt(value, newWarning, rejectionDetails);
    }
}

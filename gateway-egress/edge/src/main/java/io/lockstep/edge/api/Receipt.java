package io.lockstep.edge.api;

import io.lockstep.commands.validation.ValidCommand;
import io.lockstep.edge.http.Problem;
import io.lockstep.statemachine.engine.RejectReason;
import java.util.Map;
import java.util.function.Function;

/**
 * The details that a response reports with the outcome of its command. Empty texts are omitted.
 *
 * @param value the value as it was understood, with its unit
 * @param rejectionDetails the limit and the value behind a rejection
 * @param remedies for rejections whose usual remedy does not fit the command
 */
record Receipt(
        String value,
        String warning,
        Function<RejectReason, String> rejectionDetails,
        Map<RejectReason, String> remedies) {
    static final Receipt EMPTY = new Receipt("", "", _ -> "", Map.of());

    static Receipt of(ValidCommand command) {
        final String details = command.value().isEmpty() ? "" : command.subject() + " = " + command.value();
        return new Receipt(command.value(), String.join(" ", command.warnings()), _ -> details, command.remedies());
    }

    Receipt withWarning(String newWarning) {
        return new Receipt(value, newWarning, rejectionDetails, remedies);
    }

    Problem rejection(RejectReason reason) {
        final Problem problem = Problem.refused(reason, rejectionDetails.apply(reason));
        return remedies.containsKey(reason) ? problem.withRemedy(remedies.get(reason)) : problem;
    }
}

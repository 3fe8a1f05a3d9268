package io.lockstep.commands.validation;

import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.RejectReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A command that is ready to be sent.
 *
 * @param inputs to be sent in this order, up to the first rejection. Only closing a position needs more than one
 * @param subject names the command in an error, such as {@code cancellation of order 7}
 * @param summary confirms the command once it has been executed
 * @param value a parameter or limit as it was understood, with its unit; otherwise empty
 * @param warnings about values that may have been misunderstood
 * @param remedies for rejections whose usual remedy does not fit this command
 * @param isUrgent whether it only stops something, so that executing it twice is harmless
 */
public record ValidCommand(
        List<LogInput> inputs,
        String subject,
        String summary,
        String value,
        List<String> warnings,
        Map<RejectReason, String> remedies,
        boolean isUrgent) {
    static ValidCommand of(LogInput input, String subject, String summary) {
        return of(List.of(input), subject, summary);
    }

    static ValidCommand of(List<LogInput> inputs, String subject, String summary) {
        return new ValidCommand(inputs, subject, summary, "", List.of(), Map.of(), false);
    }

    /** The input of a command that has only one. */
    public LogInput input() {
        if (inputs.size() != 1) {
            throw new IllegalStateException(subject + " has " + inputs.size() + " inputs");
        }
        return inputs.getFirst();
    }

    /** A sentence for a command that was interrupted after some of its inputs. */
    public String partial(int executed) {
        return executed + " of its " + inputs.size() + " orders were placed before that.";
    }

    ValidCommand withValue(String newValue) {
        return new ValidCommand(inputs, subject, summary, newValue, warnings, remedies, isUrgent);
    }

    ValidCommand withWarnings(List<String> newWarnings) {
        return new ValidCommand(inputs, subject, summary, value, List.copyOf(newWarnings), remedies, isUrgent);
    }

    ValidCommand withRemedy(RejectReason reason, String remedy) {
        final Map<RejectReason, String> more = new HashMap<>(remedies);
        more.put(reason, remedy);
        return new ValidCommand(inputs, subject, summary, value, warnings, Map.copyOf(more), isUrgent);
    }

    ValidCommand urgent() {
        return new ValidCommand(inputs, subject, summary, value, warnings, remedies, true);
    }
}

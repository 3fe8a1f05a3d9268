package io.lockstep.archivetools.cli;

import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Lets a date and a time be two words, as people write them: {@code --at 2026-12-17 23:56}. */
final class DateAndTime implements IParameterPreprocessor {
    private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");
    private static final Pattern TIME = Pattern.compile("[0-9]{2}:[0-9]{2}.*");

    @Override
    @SuppressWarnings("JdkObsolete") // picocli's own
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
        final int next = arguments.size() - 1;
        if (next > 0
                && DATE.matcher(arguments.get(next)).matches()
                && TIME.matcher(arguments.get(next - 1)).matches()) {
            final String date = arguments.pop();
            arguments.push(date + " " + arguments.pop());
        }
        return false; // it is read as usual
    }
}

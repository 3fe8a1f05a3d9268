package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.range.LogPoint;
import io.lockstep.archivetools.range.LogPointParser;
import io.lockstep.archivetools.state.StateText;
import io.lockstep.archivetools.state.StateView;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.archivetools.why.Moment;
import io.lockstep.archivetools.why.Stepper;
import io.lockstep.codecs.Release;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive replay}. */
@Command(
        name = "replay",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Replays the log like a debugger, stopping at matching entries.",
        description = {
            "With --step it waits for input at each stop: Enter continues to the next stop, n steps to"
                    + " the next entry, s prints the engine's state, q quits. Any other text becomes the new stop"
                    + " condition."
        },
        footer = {
            "",
            "  lockstep archive replay --from 23:50 --until \"rejected POSITION_LIMIT\"",
            "  lockstep archive replay --from 23:50 --step",
            "",
            "Exit codes: 0 success, 1 the log is damaged, 2 it cannot be read."
        })
public final class ReplayCommand implements Callable<Integer> {
    @Mixin
    private final LogSource source = new LogSource();

    @Option(
            names = "--from",
            paramLabel = "POINT",
            converter = LogPointParser.class,
            preprocessor = DateAndTime.class,
            description = "Start after this log position or at this time. Default: the beginning.")
    private @Nullable LogPoint from;

    @Option(
            names = "--until",
            paramLabel = "WORDS",
            description = "Stop at entries whose input or outputs contain all of these words. Default: at each order.")
    private @Nullable String until;

    @Option(names = "--step", description = "Wait for keyboard input at each stop.")
    private boolean isStep;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        return CommandRunner.run(spec, this::replay);
    }

    private void replay(LineOutput out) throws IOException {
        final History history = source.open();
        final Stepper stepper = new Stepper(history, from == null ? 0 : LogSource.position(from, history));
        Predicate<Moment> wanted = until == null ? moment -> !moment.orders().isEmpty() : words(until);
        Moment moment = stepper.next(wanted);
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        while (moment != null) {
            WhyCommand.print(moment, out);
            final String answer = isStep ? in.readLine() : null;
            if (answer == null || answer.strip().equals("q")) {
                return;
            }
            switch (answer.strip()) {
                case "" -> moment = stepper.next(wanted);
                case "n" -> moment = stepper.next(any -> true);
                case "s" -> StateText.write(StateView.of(stepper.playhead()), out::println);
                default -> {
                    wanted = words(answer);
                    moment = stepper.next(wanted);
                }
            }
        }
        out.println("the log ends at position " + history.end());
    }

    private static Predicate<Moment> words(String text) {
        final String[] words = text.strip().toLowerCase(Locale.ROOT).split("\\s+");
        return moment -> {
            final String all = (moment.entry() + "\n" + String.join("\n", moment.said())).toLowerCase(Locale.ROOT);
            for (final String word : words) {
                if (!all.contains(word)) {
                    return false;
                }
            }
            return true;
        };
    }
}

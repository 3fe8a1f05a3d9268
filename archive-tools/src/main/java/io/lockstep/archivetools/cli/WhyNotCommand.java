package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.archivetools.silence.Activity;
import io.lockstep.archivetools.silence.Silence;
import io.lockstep.archivetools.silence.WhyNot;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive why-not}. */
@Command(
        name = "why-not",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Explains, minute by minute, why a strategy sent no order.",
        description = {
            "Possible reasons: not started, halted, stale market data, a risk limit, or a missed"
                    + " threshold. Thresholds are shown if the strategy records them with context.because(name,"
                    + " value, threshold). The log is only read."
        },
        footer = {
            "",
            "  lockstep archive why-not --strategy my-dips --from -1h",
            "",
            "Exit codes: 0 success, 1 the log is damaged, 2 it cannot be read, or has no such strategy."
        })
public final class WhyNotCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Mixin
    private final LogSource source = new LogSource();

    @Mixin
    private final LogRangeOptions part = new LogRangeOptions();

    @Option(
            names = "--strategy",
            paramLabel = "NAME",
            description = "Only this strategy; may be repeated. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--every",
            paramLabel = "TIME",
            defaultValue = "1m",
            converter = DurationParser.class,
            description = "Length of each period (default: ${DEFAULT-VALUE}).")
    private Duration period = Duration.ofMinutes(1);

    @Option(names = "--json", description = "Print one JSON object for each strategy, for scripts.")
    private boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        return CommandRunner.run(spec, this::print);
    }

    private void print(LineOutput out) throws IOException {
        final History history = source.open();
        final LogRange range = part.of(history);
        final Collection<Activity> activities = WhyNot.of(history, range.from(), range.to(), period);
        final List<String> known = activities.stream().map(Activity::strategy).toList();
        for (final String name : names) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("unknown strategy " + name + ": the selected period has " + known);
            }
        }
        if (known.isEmpty()) {
            throw new IllegalArgumentException("no strategy is defined in the selected period: check --from and --to");
        }
        activities.stream()
                .filter(activity -> names.isEmpty() || names.contains(activity.strategy()))
                .forEach(activity -> print(activity, out));
    }

    private void print(Activity activity, LineOutput out) {
        if (isJson) {
            out.println(JsonOutput.of(activity));
            return;
        }
        out.println(activity.strategy() + ": " + activity.decisions() + " accepted proposals; none in "
                + activity.silent() + " of " + activity.periods() + " periods of "
                + UnitWords.duration(period.toNanos()));
        for (final Silence silence : activity.silences()) {
            out.println(String.format(
                    "  %s  %-8s %s",
                    TIME.format(Instant.ofEpochSecond(0, silence.fromNs())),
                    UnitWords.duration(silence.toNs() - silence.fromNs()),
                    silence.why()));
        }
    }
}

package io.lockstep.edge;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.Release;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.options.SettingsOptions;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep top}: the dashboard's overview on a terminal, over ssh say. */
@Command(
        name = "lockstep top",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Shows an overview of a cell in the terminal, refreshed every second, until it is stopped (Ctrl-C). It is"
                    + " read-only and follows the committed log."
        },
        footer = {
            "",
            "Exit codes: 0 stopped on request, 2 wrong settings, 3 stopped because of an error, or with --once because"
                    + " no member's log could be read for two minutes.",
            "Settings: members and egress-host of ops/config/edge.conf"
        })
public final class TopMain implements Callable<Integer> {

    private static final String HOME_AND_CLEAR = "\u001b[H\u001b[J";
    private static final int EVENTS = 8;
    private static final int GAVE_UP = 3;

    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(names = "--once", description = "Print the overview once, at the end of the log, and exit.")
    private boolean isOnce;

    public static void main(String[] args) {
        System.exit(new CommandLine(new TopMain()).execute(args));
    }

    @Override
    public Integer call() {
        return settings.run((file, all) -> {
            final EdgeConfig config = EdgeConfig.load(file, all);
            if (all.isEmpty()) {
                Project.find(file).ifPresent(Project::requireOwnPorts);
            }
            final AtomicBoolean hasGivenUp = new AtomicBoolean();
            return () -> {
                final int code = WorkLoop.run("top", () -> new Running(config, isOnce, hasGivenUp));
                return code == 0 && hasGivenUp.get() ? GAVE_UP : code;
            };
        });
    }

    private static final class Running implements WorkLoop.Worker {
        private static final int PERIOD_MS = 1_000;
        private static final int TELL_ROUNDS = 5;

        private final LogEnd end = new LogEnd(ProcessClock.epochNs());
        private final CellHistory history;
        private final LogFollower follower;
        private final TopText text;
        private final boolean isOnce;
        private final EdgeConfig config;
        private final AtomicBoolean hasGivenUp;
        private int waited;
        private boolean isFinished;

        private Running(EdgeConfig config, boolean isOnce, AtomicBoolean hasGivenUp) throws IOException {
            this.hasGivenUp = hasGivenUp;
            this.config = config;
            this.isOnce = isOnce;
            history = new CellHistory(config.sourceId());
            text = new TopText(history.profits());
            follower = new LogFollower(config, history);
        }

        @Override
        public int poll() {
            final LiveEventStream stream = follower.stream();
            final long position = stream.position();
            final long timeNs = stream.ask(host -> host.state().clock().nowNs());
            final boolean isRead = end.isReached(position, timeNs);
            if (position == 0 || (isOnce && !isRead)) {
                tellWhatIsMissing(position);
                isFinished = isOnce && end.isHopeless();
                hasGivenUp.set(isFinished);
                return 0;
            }
            final List<String> lines =
                    new ArrayList<>(stream.ask((EngineHost host) -> text.lines(host, history.leader())));
            lines.add("");
            final DisplayNames names = stream.ask((EngineHost host) -> new Names(host.state()).forDisplay());
            history.events().latest(EVENTS).forEach(event -> lines.add(names.in(event.text())));
            System.out.println((isOnce ? "" : HOME_AND_CLEAR) + String.join(System.lineSeparator(), lines));
            isFinished = isOnce;
            return 0;
        }

        /** On the other stream, so that scripts do not read it. */
        private void tellWhatIsMissing(long position) {
            if (++waited % TELL_ROUNDS == 0) {
                System.err.println(
                        position == 0
                                ? "lockstep top: no member's log can be read yet. Check that the cell is running and that its members are "
                                        + String.join(", ", config.cluster().members())
                                : "lockstep top: replaying the log, at position " + position);
            }
        }

        @Override
        public boolean isFinished() {
            return isFinished;
        }

        @Override
        public IdleStrategy idle() {
            return new SleepingMillisIdleStrategy(PERIOD_MS);
        }

        @Override
        public void close() {
            follower.close();
        }
    }
}

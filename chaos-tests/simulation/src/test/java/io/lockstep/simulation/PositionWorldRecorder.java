package io.lockstep.simulation;

import io.lockstep.simulation.world.AgreedLog;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.LogPlayer;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.recorded.InputRecorder;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.agrona.IoUtil;

/** Records position worlds for the engine's {@code RecordedInputsTest}. Arguments: the file, the behaviour level, and seeds. */
final class PositionWorldRecorder {
    private static final int INPUTS_PER_SNAPSHOT = 2_000;

    private PositionWorldRecorder() {}

    public static void main(String[] args) throws IOException {
        try (InputRecorder recorder = new InputRecorder(Path.of(args[0]), INPUTS_PER_SNAPSHOT)) {
            for (int i = 2; i < args.length; i++) {
                final AgreedLog log = simulate(Integer.parseInt(args[1]), Long.parseLong(args[i]));
                final EngineHost host = new LogPlayer().host();
                play(log, recorder.begin("position world " + args[i], host));
                if (host.hash() != log.lastHash()) {
                    throw new IllegalArgumentException("seed " + args[i]
                            + " does not replay without its quarantines, which are not recorded: choose another");
                }
            }
        }
    }

    /** At the newest level, a world with an upgrade keeps it. */
    private static AgreedLog simulate(int level, long seed) throws IOException {
        final Knobs knobs = Knobs.of(seed, true).atExchangeOf(seed);
        final Path directory = Files.createTempDirectory("lockstep-record-");
        try {
            final Simulation simulation = new Simulation(
                    seed,
                    level == Levels.NEWEST ? knobs : knobs.atLevel(level),
                    directory,
                    Set.of(Checker.THROWN),
                    null);
            final Outcome outcome = simulation.run();
            if (!outcome.isGood()) {
                throw new IllegalStateException("seed " + seed + " fails: " + outcome.violations());
            }
            return simulation.log();
        } finally {
            IoUtil.delete(directory.toFile(), false);
        }
    }

    private static void play(AgreedLog log, InputRecorder recorder) {
        final Set<Long> closed = new HashSet<>();
        for (LogEntry entry : log.entries()) {
            final byte[] bytes = new byte[entry.bytes().capacity()];
            entry.bytes().getBytes(0, bytes);
            switch (entry.kind()) {
                case NEW_TERM -> recorder.onNewTerm(0, bytes[0]);
                case SNAPSHOT -> {}
                case TIMER -> recorder.onTimer(entry.position(), entry.timeNs());
                case SESSION_OPENED ->
                    recorder.onSessionOpened(entry.position(), entry.timeNs(), entry.session(), bytes);
                case SESSION_CLOSED -> {
                    if (closed.add(entry.session())) {
                        recorder.onSessionClosed(entry.position(), entry.timeNs(), entry.session());
                    }
                }
                case MESSAGE -> {
                    if (!closed.contains(entry.session())) {
                        recorder.onMessage(
                                entry.position(), entry.timeNs(), entry.session(), entry.bytes(), 0, bytes.length);
                    }
                }
            }
        }
    }
}

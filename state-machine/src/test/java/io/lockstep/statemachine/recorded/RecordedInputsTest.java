package io.lockstep.statemachine.recorded;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.story.PairTrading;
import io.lockstep.statemachine.story.RandomTrading;
import io.lockstep.statemachine.story.RecordedStories;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * What an engine was given at a behaviour level, {@code recorded/level-1-stories.gz} say, it answers in the same words for
 * ever. Where this fails a decision has changed without a level: logs of the releases before would replay to other hashes.
 *
 * <p>At a release that has a new level {@code -Drewrite=true} writes its files; none that is there is written again. The
 * inputs of {@code level-1-check-engine.gz} are of {@code ./lockstep check-engine --inputs 700 --seeds 20 --seed 33 --record FILE}.
 * The simulation's {@code PositionWorldRecorder} writes the {@code positions} files. {@code level-10-hedges.gz} has the hedge
 * worlds of release 0.6.0. The worlds of level 10 were selected by the engine's branches that they reach.
 */
final class RecordedInputsTest {
    private static final Path FOLDER = Path.of("src/test/resources/recorded");
    private static final Path COMPILED = FOLDER.resolve("kept-strategies.jar");
    private static final int TRADING_INPUTS = 3_000;
    private static final int INPUTS_PER_SNAPSHOT = 1_000;

    private static final String HURRIED =
            " slices=3 sliceIntervalNs=200ms makerForNs=300ms repriceNs=100ms retryNs=100ms"
                    + " chaseNs=300ms giveUpNs=1500ms cooldownNs=500ms";

    /** Stories' lines; each trades in a world of its own, whose seed is its place. */
    private static final List<String> STRATEGIES = List.of(
            "pair reads-all",
            "pair reads-all min=2",
            "pair manual | targetLots=10" + HURRIED,
            "pair manual min=4 | targetLots=10" + HURRIED,
            "pair spot-perp | targetLots=10 enterPpm=-20000 leavePpm=-100000" + HURRIED,
            "pair spot-perp minNotional=500 | targetLots=10 enterPpm=0 leavePpm=-10000" + HURRIED,
            "pair momentum | quantityLots=3 cooldownNs=100ms fastShift=1 slowShift=3 retries=1",
            "pair market-maker | quantityLots=4 halfSpreadPpm=5000 skewPpm=8000 requoteIntervalNs=50ms");

    @TestFactory
    List<DynamicTest> shouldAnswerAsWhenTheyWereRecorded() throws IOException {
        if (Boolean.getBoolean("rewrite")) {
            record("level-" + Levels.NEWEST);
        }
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".gz"))
                    .sorted()
                    .map(file -> DynamicTest.dynamicTest(
                            file.getFileName().toString(), () -> replay(file, strategiesOf(file))))
                    .toList();
        }
    }

    /** The jar has them as they were compiled against the first release. */
    @Test
    void shouldRunStrategiesThatWereCompiledBefore() throws IOException, ReflectiveOperationException {
        try (URLClassLoader compiled = new CompiledBefore(COMPILED.toUri().toURL())) {
            final Class<?> kept = compiled.loadClass(KeptStrategies.class.getName());
            assertThat(kept).isNotEqualTo(KeptStrategies.class);
            final Object factory = kept.getConstructor().newInstance();
            replay(FOLDER.resolve("level-1-strategies.gz"), (StrategyFactory) factory);
        }
    }

    private static StrategyFactory strategiesOf(Path file) {
        final String[] name = file.getFileName().toString().split("[-.]");
        return name[2].equals("hedges")
                ? new HedgeWorldStrategies()
                : new PositionWorldStrategies(Integer.parseInt(name[1]));
    }

    private static void replay(Path file, StrategyFactory strategies) throws IOException {
        final Replay replay = new Replay(strategies);
        replay.run(file);
        assertThat(replay.inputs()).isGreaterThan(2_000);
    }

    private static void record(String level) throws IOException {
        final Path stories = FOLDER.resolve(level + "-stories.gz");
        if (!Files.exists(stories)) {
            try (InputRecorder recorder = new InputRecorder(stories, INPUTS_PER_SNAPSHOT)) {
                RecordedStories.record(recorder);
            }
        }
        final Path strategies = FOLDER.resolve(level + "-strategies.gz");
        if (!Files.exists(strategies)) {
            try (InputRecorder recorder = new InputRecorder(strategies, INPUTS_PER_SNAPSHOT)) {
                for (int i = 0; i < STRATEGIES.size(); i++) {
                    PairTrading.record(recorder, STRATEGIES.get(i), i);
                }
            }
        }
        final Path trading = FOLDER.resolve(level + "-trading.gz");
        if (!Files.exists(trading)) {
            try (InputRecorder recorder = new InputRecorder(trading, 2 * INPUTS_PER_SNAPSHOT)) {
                RandomTrading.record(recorder, TRADING_INPUTS);
            }
        }
    }

    /** The classes of the jar, though the tests have some of the same names. */
    private static final class CompiledBefore extends URLClassLoader {
        private CompiledBefore(URL jar) {
            super(new URL[] {jar}, RecordedInputsTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                final Class<?> loaded = findLoadedClass(name);
                if (loaded != null) {
                    return loaded;
                }
                final boolean isInJar = findResource(name.replace('.', '/') + ".class") != null;
                return isInJar ? findClass(name) : super.loadClass(name, resolve);
            }
        }
    }
}

package io.lockstep.strategies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StrategyFolderTest {
    private static final String QUIET = "";
    private static final String BUYS = "context.submit(shard, Side.BUY, quantityLots.get()).market();";

    @TempDir
    private Path folder;

    private final List<String> problems = new ArrayList<>();

    private StrategyFolder folder(String where) {
        return new StrategyFolder(where, new KeptStrategies(folder.resolve("data")), problems::add);
    }

    private static String id(Path jar) {
        return StrategyJar.read(jar).kinds().getFirst().id();
    }

    @Test
    void shouldTellTheNewestLastAndSeeWhatIsPutThereLater() throws IOException {
        final StrategyFolder strategies = folder(folder.toString());
        assertThat(strategies.ids()).isEmpty();

        final Path older = TestJars.jar(folder, "z.jar", TestJars.strategy("Dip", QUIET));
        final Path newer = TestJars.jar(folder, "a.jar", TestJars.strategy("Dip", BUYS));
        Files.setLastModifiedTime(older, FileTime.fromMillis(1_000));
        Files.setLastModifiedTime(newer, FileTime.fromMillis(2_000));
        assertThat(strategies.ids()).containsExactly(id(older), id(newer));

        Files.setLastModifiedTime(older, FileTime.fromMillis(3_000));
        assertThat(strategies.ids()).containsExactly(id(newer), id(older));
    }

    @Test
    void shouldTakeAFolderAPatternOrAJar() throws IOException {
        TestJars.jar(folder, "one.jar", TestJars.strategy("One", QUIET));
        TestJars.jar(folder, "two.jar", TestJars.strategy("Two", QUIET));

        assertThat(folder(folder.toString()).ids()).hasSize(2);
        assertThat(folder(folder + "/*.jar").ids()).hasSize(2);
        assertThat(folder(folder + "/o*.jar").ids()).hasSize(1);
        assertThat(folder(folder + "/two.jar").ids()).hasSize(1);
        assertThat(folder(folder + "/missing").ids()).isEmpty();
        assertThat(folder(folder + "/missing/*.jar").ids()).isEmpty();
        assertThat(problems).isEmpty();
    }

    @Test
    void shouldTellOnceOfAJarThatCannotBeUsed() throws IOException {
        TestJars.jar(folder, "bad.jar", TestJars.strategy("Bad", "count.set(System.nanoTime());"));
        final Path good = TestJars.jar(folder, "good.jar", TestJars.strategy("Good", QUIET));
        final StrategyFolder strategies = folder(folder.toString());

        assertThat(strategies.ids()).containsExactly(id(good));
        assertThat(strategies.ids()).containsExactly(id(good));
        assertThat(problems)
                .singleElement()
                .asString()
                .contains("bad.jar cannot be used", "demo.Bad.onQuote, line 15: System.nanoTime()");
    }

    /** It was checked when it began to trade; what is demanded of new jars since then does not matter to the log. */
    @Test
    void shouldKeepWhatTheLogHad() throws IOException {
        final Path jar = TestJars.jar(folder, "dip.jar", TestJars.strategy("Dip", BUYS));
        final StrategyKind kind = StrategyJar.read(jar).kinds().getFirst();
        final KeptStrategies kept = new KeptStrategies(folder.resolve("data"));
        assertThat(kept.find(kind.id())).isNull();

        Files.delete(jar);
        kept.keep(kind);

        assertThat(Objects.requireNonNull(kept.find(kind.id())).id()).isEqualTo(kind.id());
        Files.writeString(folder.resolve("data/strategies/" + kind.id() + ".jar"), "damaged");
        assertThatThrownBy(() -> kept.find(kind.id()))
                .isInstanceOf(MissingStrategyError.class)
                .hasMessageContaining("it fetches the jar from the others");
    }
}

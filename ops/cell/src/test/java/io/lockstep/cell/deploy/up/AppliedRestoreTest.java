package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.lockstep.gatewayingress.command.AppliedDeployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.log.AppliedCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AppliedRestoreTest {
    private static final String APPLIED = """
        include "limits.conf"
        deployment { members = ["old:1"] }
        trading.stake = 5 # a comment
        """;
    private static final String LIMITS = "cell.daily-loss = 500";

    @TempDir
    private Path directory;

    private final List<String> lines = new ArrayList<>();
    private Path file;
    private AppliedCopy applied;

    @BeforeEach
    void apply() throws IOException {
        file = Files.writeString(directory.resolve("lockstep.conf"), APPLIED);
        Files.writeString(directory.resolve("limits.conf"), LIMITS);
        applied = new AppliedCopy(
                "old", AppliedDeployment.checksum(file), Map.of("lockstep.conf", APPLIED, "limits.conf", LIMITS));
    }

    private void restore(AppliedCopy copy) throws IOException {
        AppliedRestore.restore(Map.of(file, copy.withVersion(1)), lines::add);
    }

    private static AppliedCopy copyOf(Path cell) throws IOException {
        return new AppliedCopy("old", AppliedDeployment.checksum(cell), AppliedDeployment.files(cell));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).resolveSibling(""));
        Files.writeString(directory.resolve(name), text);
    }

    @Test
    void shouldRestoreNestedIncludesInSubdirectoriesButNoSecrets() throws IOException {
        write("secrets/keys.conf", "gateway.key = old");
        write("risk/all.conf", "include \"new/deep/loss\"");
        write("risk/new/deep/loss.conf", LIMITS);
        write("limits.conf", "include \"risk/all.conf\"\ninclude \"secrets/keys.conf\"");
        final AppliedCopy copy = copyOf(file);
        assertThat(copy.files())
                .containsOnlyKeys("lockstep.conf", "limits.conf", "risk/all.conf", "risk/new/deep/loss.conf");
        Files.move(directory.resolve("risk/new"), directory.resolve("lost"));
        write("risk/all.conf", "cell.daily-loss = 1000");

        restore(copy);

        assertThat(SettingsFile.read(file).content().getInt("cell.daily-loss")).isEqualTo(500);
        assertThat(directory.resolve("risk/all.conf.before-rejoin")).hasContent("cell.daily-loss = 1000");
    }

    @Test
    void shouldWriteNothingOutsideTheSettings() throws IOException {
        write("cell/lockstep.conf", "deployment {}");
        file = directory.resolve("cell/lockstep.conf");
        final String outside = directory.resolve("a.conf").toString();

        restore(new AppliedCopy(
                "old", "", Map.of(outside, "", "x/../../a.conf", "", "./secrets/a.conf", "", "a.sh", "")));

        assertThat(directory.resolve("a.conf")).doesNotExist();
        assertThat(directory.resolve("cell").toFile().list()).containsExactly("lockstep.conf");
    }

    @Test
    void shouldRestoreTheLatestCopyOfAFileWithSeveralCells() throws IOException {
        final String firm = """
            deployment { secrets = secrets }
            cells.a { deployment.members = ["%s:1"], cell.daily-loss = %s }
            cells.b { deployment.members = ["old:2"], cell.daily-loss = %s }
            """;
        final Path a = FirmFile.withCell(file, "a");
        final Path b = FirmFile.withCell(file, "b");
        Files.writeString(file, firm.formatted("old", 1000, 200));
        final AppliedCopy earlier = copyOf(b);
        Files.writeString(file, firm.formatted("old", 100, 200));
        final AppliedCopy later = copyOf(a);
        Files.writeString(file, firm.formatted("new", 1000, 2000));

        AppliedRestore.restore(Map.of(a, later.withVersion(2), b, earlier.withVersion(1)), lines::add);

        assertThat(SettingsFile.read(a).content().getInt("cell.daily-loss")).isEqualTo(100);
        assertThat(SettingsFile.read(b).content().getInt("cell.daily-loss")).isEqualTo(200);
        assertThat(SettingsFile.read(a).content().getStringList("deployment.members"))
                .containsExactly("new:1");
        assertThat(lines).singleElement().asString().startsWith("restored lockstep.conf");
    }

    @Test
    void shouldRestoreTheLimitsAndKeepNewerAddresses() throws IOException {
        final String outdated = APPLIED.replace("old:1", "new:1").replace("= 5", "= 9");
        Files.writeString(file, outdated);
        Files.writeString(directory.resolve("limits.conf"), "cell.daily-loss = 1000");

        restore(applied);

        final Config restored = SettingsFile.read(file).content();
        assertThat(restored.getInt("cell.daily-loss")).isEqualTo(500);
        assertThat(restored.getStringList("deployment.members")).containsExactly("new:1");
        assertThat(file).content().contains("trading.stake = 5 # a comment");
        assertThat(directory.resolve("lockstep.conf.before-rejoin")).hasContent(outdated);
        assertThat(lines).hasSize(2).allMatch(line -> line.startsWith("restored"));
    }

    @Test
    void shouldKeepAFileThatDiffersOnlyInOtherSections() throws IOException {
        Files.writeString(file, APPLIED + "node.durability = forced");

        restore(applied);

        assertThat(file).content().endsWith("forced");
        assertThat(lines).isEmpty();
    }

    @Test
    void shouldWarnOfAnIncludeThatTheMembersLack() throws IOException {
        Files.writeString(directory.resolve("limits.conf"), "cell.daily-loss = 1000");

        restore(new AppliedCopy("old", applied.checksum(), Map.of("lockstep.conf", APPLIED)));

        assertThat(lines).singleElement().asString().contains("differs from the last apply");
    }
}

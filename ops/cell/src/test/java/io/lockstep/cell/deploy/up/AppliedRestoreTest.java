package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.lockstep.gatewayingress.command.AppliedDeployment;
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

    @Test
    void shouldRestoreTheLimitsAndKeepNewerAddresses() throws IOException {
        final String outdated = APPLIED.replace("old:1", "new:1").replace("= 5", "= 9");
        Files.writeString(file, outdated);
        Files.writeString(directory.resolve("limits.conf"), "cell.daily-loss = 1000");

        AppliedRestore.restore(file, applied, lines::add);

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

        AppliedRestore.restore(file, applied, lines::add);

        assertThat(file).content().endsWith("forced");
        assertThat(lines).isEmpty();
    }

    @Test
    void shouldWarnOfAnIncludeThatTheMembersLack() throws IOException {
        Files.writeString(directory.resolve("limits.conf"), "cell.daily-loss = 1000");

        AppliedRestore.restore(
                file, new AppliedCopy("old", applied.checksum(), Map.of("lockstep.conf", APPLIED)), lines::add);

        assertThat(lines).singleElement().asString().contains("differs from the last apply");
    }
}

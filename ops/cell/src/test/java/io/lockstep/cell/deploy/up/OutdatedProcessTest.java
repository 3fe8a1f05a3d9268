package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cli.LockstepMain;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OutdatedProcessTest {
    private static final String HOME = "/opt/lockstep";

    private static Optional<OutdatedProcess> find(String home, List<String> environment) {
        return OutdatedProcess.of(
                7,
                List.of(
                        "java",
                        "-Dlockstep.home=" + home,
                        LockstepMain.class.getName(),
                        "bot",
                        "runner",
                        "--set",
                        "api-key=k"),
                environment,
                HOME);
    }

    private static List<String> build(String version, String commit) {
        return List.of("CLASSPATH=" + HOME + "/lib/cli-" + version + ".jar", "LOCKSTEP_COMMIT=" + commit);
    }

    @Test
    void shouldNameAnotherVersionOrCommitWithoutItsOptions() {
        assertThat(find(HOME, build("0.0.1", Release.COMMIT))).contains(new OutdatedProcess(7, "bot runner"));
        assertThat(find(HOME, build(Release.VERSION, "other"))).isPresent();
    }

    @Test
    void shouldIgnoreThisBuildAnotherInstallationAndAnotherUser() {
        assertThat(find(HOME, build(Release.VERSION, Release.COMMIT))).isEmpty();
        assertThat(find("/opt/other", build("0.0.1", ""))).isEmpty();
        assertThat(find(HOME, List.of())).isEmpty();
    }

    @Test
    void shouldRestartABotWithoutStartingItsStoppedStrategy() {
        final List<String> once = UnlistedRestart.successor(List.of("bot", "run", "a.py"));
        assertThat(UnlistedRestart.successor(once)).containsExactly("bot", "run", "--keep-stopped", "a.py");
        assertThat(UnlistedRestart.successor(List.of("bot", "runner"))).containsExactly("bot", "runner");
    }

    @Test
    void shouldRestartAServiceThroughItsManager() throws IOException {
        assertThat(UnlistedRestart.systemctl("0::/system.slice/bot@a.service\n"))
                .endsWith("systemctl", "restart", "bot@a.service");
        assertThat(UnlistedRestart.systemctl("0::/user.slice/user-1.slice/user@1.service/app.slice/bot.service\n"))
                .containsExactly("systemctl", "--user", "restart", "bot.service");
    }

    @Test
    void shouldRecogniseAProcessOfAnotherFolder(@TempDir Path root) throws IOException {
        final Deployment own = Cli.init(root.resolve("own"));
        final Path other = root.resolve("other");
        Cli.init(other);
        final String found = "-Dlockstep.config=lockstep.conf";
        assertThat(OutdatedProcess.isForeign(List.of(found), other, own)).isTrue();
        assertThat(OutdatedProcess.isForeign(
                        List.of(found, "--config", own.file().toString()), other, own))
                .isFalse();
        assertThat(OutdatedProcess.isForeign(List.of(found), root, own)).isFalse();
    }
}

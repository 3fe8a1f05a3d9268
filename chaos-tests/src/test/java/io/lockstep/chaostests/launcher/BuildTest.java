package io.lockstep.chaostests.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.codecs.Release;
import io.lockstep.services.Await;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher builds what has changed. In the place of Maven and of the JVM there are scripts. */
final class BuildTest {
    private static final Path ROOT =
            Path.of(System.getProperty("lockstep.root", "..")).toAbsolutePath().normalize();
    private static final int TOGETHER = 3;

    @TempDir
    private Path home;

    private Path jar = Path.of("");

    @BeforeEach
    void install() throws IOException {
        for (final String directory : List.of(
                ".mvn", "ops/launcher", "ops/config", "ops/cell/src/main", "codecs/src/main", "jdk/bin", "path")) {
            Files.createDirectories(home.resolve(directory));
        }
        for (final String file : List.of(
                "lockstep",
                "pom.xml",
                "ops/launcher/kill-switch.sh",
                "ops/launcher/jvm.sh",
                "ops/launcher/build.sh",
                "ops/cli/src/main/resources/io/lockstep/cli/commands.txt")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(ROOT.resolve(file), home.resolve(file));
        }
        Files.createFile(home.resolve("codecs/pom.xml"));
        Files.createFile(home.resolve("ops/cell/pom.xml"));
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        jar = home.resolve("ops/cell/target/cell-" + Release.VERSION + ".jar");
        Files.createDirectories(jar.getParent());
        Files.writeString(jar, "old");
        script("jdk/bin/java", "cat '" + jar + "'");
        script("jdk/bin/javac", "");
        script(
                "path/mvn",
                "echo >>'" + home.resolve("builds") + "'; until [ ! -e '" + home.resolve("hold")
                        + "' ] || ((SECONDS > 90)); do sleep 0.05; done; echo new >'" + jar + "'");
    }

    private void script(String file, String text) throws IOException {
        Files.writeString(home.resolve(file), "#!/usr/bin/env bash\n" + text + "\n");
        Files.setPosixFilePermissions(home.resolve(file), PosixFilePermissions.fromString("rwx------"));
    }

    private Process start() throws IOException {
        return start("lockstep", "node");
    }

    private Process start(String launcher, String... arguments) throws IOException {
        final ProcessBuilder builder =
                new ProcessBuilder("bash", home.resolve(launcher) + "").redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().put("JAVA_HOME", home.resolve("jdk").toString());
        builder.environment().remove("HOME"); // as where systemd starts it for root
        builder.environment().merge("PATH", home.resolve("path").toString(), (old, ours) -> ours + ":" + old);
        return builder.start();
    }

    private static String end(Process process) throws IOException, InterruptedException {
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(said).isZero();
        return said;
    }

    /** As the processes of a cell, after the sources have changed. */
    @Test
    void shouldBuildOnceForAllThatAreStartedTogether() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "flock"))),
                "nothing to wait with is installed");
        final Path hold = Files.createFile(home.resolve("hold"));
        final List<Process> processes = new ArrayList<>();
        for (int i = 0; i < TOGETHER; i++) {
            processes.add(start());
        }
        for (Process process : processes) {
            Await.until(
                    "its report that it builds or waits",
                    () -> process.getInputStream().available() > 0);
        }
        Files.delete(hold);
        for (Process process : processes) {
            assertThat(end(process)).endsWith("new\n");
        }
        assertThat(home.resolve("builds")).hasContent("\n");
    }

    @Test
    void shouldBuildAStrategyWithAJdkInsteadOfThePackagesRuntime() throws Exception {
        for (final String directory : List.of("bin", "lib/cell", "runtime/bin")) {
            Files.createDirectories(home.resolve(directory));
        }
        Files.move(home.resolve("lockstep"), home.resolve("bin/lockstep"));
        Files.move(
                home.resolve("ops/cli/src/main/resources/io/lockstep/cli/commands.txt"),
                home.resolve("ops/launcher/commands.txt"));
        script("runtime/bin/java", "echo runtime");
        script("jdk/bin/java", "echo jdk");

        assertThat(end(start("bin/lockstep", "strategy", "build"))).isEqualTo("jdk\n");
        assertThat(end(start("bin/lockstep", "strategy", "new"))).isEqualTo("runtime\n");
    }

    /** A demo has it open for as long as it runs, and looks for classes in it at the end. */
    @Test
    void shouldLeaveTheirJarToThoseThatRun() throws Exception {
        try (InputStream open = Files.newInputStream(jar)) {
            assertThat(end(start())).endsWith("new\n");
            assertThat(open.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo("old");
        }
    }
}

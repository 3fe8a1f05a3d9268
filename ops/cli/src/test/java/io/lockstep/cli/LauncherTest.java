package io.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Release;
import java.io.IOException;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The class paths and options that the launcher selects. Scripts that print their arguments replace the JVM and Maven. */
final class LauncherTest {
    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", "../.."));
    private static final String TABLE = "ops/cli/src/main/resources/io/lockstep/cli/commands.txt";

    @TempDir
    private Path directory;

    private Path home = Path.of("");
    private Path launcher = Path.of("");

    @BeforeEach
    void installTools() throws IOException {
        home = directory.resolve("with space");
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        script("jdk/bin/javac", "");
        script(
                "jdk/bin/java",
                "IFS=:; printf '['; for jar in $CLASSPATH; do printf ' %s' \"${jar##*/}\"; done; echo ' ]' \"$@\"");
        script("jdk/bin/mvn", "echo \"$@\"");
        try (Stream<Path> scripts = Files.list(ROOT.resolve("ops/launcher"))) {
            for (final Path each : scripts.toList()) {
                write("ops/launcher/" + each.getFileName(), Files.readString(each));
            }
        }
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        return Files.writeString(home.resolve(file), text);
    }

    private void script(String file, String text) throws IOException {
        Files.setPosixFilePermissions(
                write(file, "#!/usr/bin/env bash\n" + text + "\n"), PosixFilePermissions.fromString("rwx------"));
    }

    private void touch(String... files) throws IOException {
        for (final String file : files) {
            write(file.replace("VERSION", Release.VERSION), "");
        }
    }

    private void installSourceTree() throws IOException {
        launcher = write("lockstep", Files.readString(ROOT.resolve("lockstep")));
        write("pom.xml", Files.readString(ROOT.resolve("pom.xml")));
        write(TABLE, Files.readString(ROOT.resolve(TABLE)));
        script("gateway-ingress/python/check", "echo checked Python \"$@\"");
        touch(
                ".mvn/jvm.config",
                "ops/config/node.conf",
                "ops/cli/pom.xml",
                "codecs/pom.xml",
                "codecs/src/main/java/Old.java");
        touch("ops/cli/target/cli-VERSION.jar", "ops/cli/target/lib/aeron.jar");
        touch("ops/cell/target/cell-VERSION.jar", "ops/cell/target/lib/aeron.jar", "ops/cell/target/lib/edge.jar");
    }

    private void installPackage() throws IOException {
        launcher = write("bin/lockstep", Files.readString(ROOT.resolve("lockstep")));
        write("ops/launcher/commands.txt", Files.readString(ROOT.resolve(TABLE)));
        touch("lib/aeron.jar", "lib/cli.jar", "lib/cell/edge.jar", "lib/connect/kafka.jar", "lib/benchmarks/jmh.jar");
    }

    private String lockstep(int exitCode, String... arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of("bash", launcher.toString()));
        command.addAll(List.of(arguments));
        return run(exitCode, command);
    }

    private String run(int exitCode, List<String> command) throws IOException, InterruptedException {
        final ProcessBuilder builder =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("LOCKSTEP_"));
        builder.environment().put("JAVA_HOME", home.resolve("jdk").toString());
        builder.environment().put("XDG_CACHE_HOME", home.resolve("cache").toString());
        builder.environment().merge("PATH", home.resolve("jdk/bin").toString(), (old, ours) -> ours + ":" + old);
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(output).isEqualTo(exitCode);
        return output;
    }

    @Test
    void shouldStartMembersAndGatewaysOnTheCoreClassPathInTheSourceTree() throws Exception {
        installSourceTree();
        final String core = "[ cli-" + Release.VERSION + ".jar aeron.jar";

        assertThat(lockstep(0, "node", "--id", "0"))
                .contains(core + " ]", "ExitOnOutOfMemory", "MaxTenuringThreshold=1", "LockstepMain node --id 0");
        assertThat(lockstep(0, "gateway")).contains(core + " ]");
        assertThat(lockstep(0, "edge")).contains(core + " cell-" + Release.VERSION + ".jar edge.jar ]");
    }

    @Test
    void shouldKeepTheWarningsOfTheJvmOutOfStandardOutput() throws Exception {
        installPackage();

        assertThat(lockstep(0, "status", "--json")).containsPattern("-Xlog:disable -Xlog:all=warning\\S*:stderr ");
    }

    @Test
    void shouldStartMembersAndGatewaysOnTheCoreClassPathInAPackage() throws Exception {
        installPackage();

        assertThat(lockstep(0, "node")).contains("[ aeron.jar cli.jar ]");
        assertThat(lockstep(0, "gateway")).contains("[ aeron.jar cli.jar ]");
        assertThat(lockstep(0, "bench")).contains("[ aeron.jar cli.jar edge.jar kafka.jar jmh.jar ]", "-Xmx2g");
        assertThat(lockstep(0, "edge")).contains("-XX:-UseSerialGC -XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError");
        assertThat(lockstep(0, "completion")).contains("[ aeron.jar cli.jar edge.jar kafka.jar jmh.jar ]");
        assertThat(lockstep(0, "help", "demo")).contains("LockstepMain demo --help");
        assertThat(lockstep(2, "simulate")).contains("simulate is not part of the packages");
        assertThat(lockstep(2, "test")).contains("test is not part of the packages");
    }

    /** The wheel without a runtime, over the files of an older one. */
    private void installWheel() throws IOException {
        installPackage();
        script("runtime/bin/java", "echo old runtime");
        write("wheel", "1.2.3 digest\n");
        touch("lib-1.2.3/new.jar", "lib-1.2.3/cell/cell.jar");
    }

    @Test
    void shouldUseOnlyAWheelsOwnFilesAndNameMissingExtras() throws Exception {
        installWheel();

        assertThat(lockstep(0, "pnl")).contains("[ new.jar cell.jar ]");
        for (final String command : List.of("connect", "notify", "offsite", "restore")) {
            assertThat(lockstep(2, command)).contains("pip install 'lockstep-trading[connectors]==1.2.3'");
        }
        assertThat(lockstep(2, "bench")).contains("lockstep-trading[bench]");
        touch("lib-1.2.3/offsite/s3.jar");
        assertThat(lockstep(0, "pnl")).contains("[ new.jar cell.jar s3.jar ]");
    }

    @Test
    void shouldTrainAWheelsCacheOncePerBuildAndBacktestWithoutOne() throws Exception {
        installWheel();
        final Path obstacle = write("cache", "");
        assertThat(lockstep(0, "backtest")).contains("Main backtest").doesNotContain("AOT");
        Files.delete(obstacle);
        assertThat(lockstep(0, "backtest", "--help")).doesNotContain("AOT");
        assertThat(lockstep(0, "backtest")).contains("training run failed", "Main backtest");
        assertThat(lockstep(0, "backtest")).doesNotContain("AOT");

        write("wheel", "1.2.3 other\n");
        script("jdk/bin/java", "for a; do [[ $a != *CacheOutput=* ]] || echo >\"${a#*=}\"; done; echo \"$@\"");

        assertThat(lockstep(0, "backtest")).contains("creating an AOT cache", "-XX:AOTCache=");
        assertThat(lockstep(0, "backtest")).contains("-XX:AOTCache=").doesNotContain("creating");
    }

    @Test
    void shouldFollowRelativeLinksWithoutGnuReadlink() throws Exception {
        installPackage();
        script("jdk/bin/readlink", "[[ $1 != -* ]] && PATH=${PATH#*:} exec readlink \"$1\"");
        Files.createSymbolicLink(home.resolve("programs"), Path.of("bin"));
        final Path link = Files.createSymbolicLink(home.resolve("jdk/link"), Path.of("../programs/lockstep"));
        launcher = Files.createSymbolicLink(directory.resolve("lockstep"), link);

        assertThat(lockstep(0)).contains("-Dlockstep.home=" + home.toRealPath() + " ");
    }

    @Test
    void shouldExpandShortcuts() throws Exception {
        installPackage();

        assertThat(lockstep(0, "kill", "--strategy", "a", "--config", "b c"))
                .contains("[ aeron.jar cli.jar ]", "Main command --config b c kill --strategy a");
        assertThat(lockstep(0, "halt", "--shard", "0")).contains("Main command halt --shard 0");
        assertThat(lockstep(0, "resume", "--yes")).contains("Main command resume --yes");
        assertThat(lockstep(0, "close", "0", "--set=timeout=1s")).contains("Main command --set=timeout=1s close 0");
        assertThat(lockstep(0, "strategy", "stop", "exit")).contains("Main command strategy stop exit");
        assertThat(lockstep(0, "strategy", "exit", "a", "--force")).contains("Main command exit a --force");
        assertThat(lockstep(0, "strategy", "new", "stop")).contains("Main strategy new stop");
        assertThat(lockstep(0, "help", "kill")).contains("Main command kill --help");
        assertThat(lockstep(2, "close", "--config")).contains("--config needs a value");
    }

    @Test
    void shouldSelectTheAotCacheOfTheClassPath() throws Exception {
        installPackage();
        assertThat(lockstep(0, "node")).doesNotContain("AOTCache");

        for (final String cache : List.of("lib/lockstep-core.aot", "lib/lockstep-cell.aot")) {
            touch(cache);
            Files.copy(home.resolve("jdk/release"), home.resolve(cache + ".jdk"));
        }
        assertThat(lockstep(0, "node")).contains("lockstep-core.aot");
        assertThat(lockstep(0, "bench")).contains("lockstep-cell.aot");

        write("jdk/release", "JAVA_VERSION=\"26\"\n");
        assertThat(lockstep(0, "node")).doesNotContain("AOTCache");
    }

    @Test
    void shouldRunANamedPartOfTheLongTestsAndReportItsFailure() throws Exception {
        installSourceTree();
        assertThat(lockstep(0, "test", "--long", "cells"))
                .contains("-Dgroups=long", "-Dtest=io/lockstep/cell/**/*Test", "TestSummary.java");
        assertThat(lockstep(2, "test", "--long", "sells")).contains("no part sells", "cells");

        script("gateway-ingress/python/check", "echo checked Python; exit 1");
        assertThat(lockstep(1, "test", "--all")).contains("compatibility/**/*Test", "checked Python");

        script("jdk/bin/mvn", "exit 1");
        lockstep(1, "test", "--long", "cells");
        assertThat(lockstep(1, "test", "--all")).contains("TestSummary.java").doesNotContain("checked Python");
    }

    @Test
    void shouldLintChangedFilesInAQuickTestAndAllUnreleasedOnesInAFullOne() throws Exception {
        installSourceTree();
        run(
                0,
                List.of(
                        "bash",
                        "-c",
                        "git init -q && git add codecs ops && git -c user.name=a -c user.email=a@a.test commit -qm a"));
        assertThat(lockstep(0, "test", "--quick"))
                .contains("-DexcludedGroups=slow", "checked Python --quick")
                .doesNotContain("JavaLint");

        final Path linted = home.resolve("target/linted-files.txt");
        touch("codecs/src/main/java/New.java");
        assertThat(lockstep(0, "test", "--quick"))
                .contains("JavaLint", "-DspotlessFiles=.*/(codecs/src/main/java/New.java)");
        assertThat(linted).hasContent("codecs/src/main/java/New.java");
        assertThat(lockstep(0, "test", "-pl", "codecs", "--quick"))
                .contains("-pl codecs")
                .doesNotContain("checked Python");

        assertThat(lockstep(0, "test", "--all"))
                .doesNotContain("excludedGroups", "spotlessFiles")
                .contains("JavaLint", "checked Python");
        assertThat(linted).content().contains("Old.java", "New.java");

        touch("ops/compatibility/releases.txt");
        Files.writeString(home.resolve("ops/compatibility/releases.txt"), "0.1.0 HEAD\n");
        lockstep(0, "test", "--all");
        assertThat(linted).content().contains("New.java").doesNotContain("codecs/src/main/java/Old.java");
        assertThat(home.resolve("target/released-files.txt"))
                .content()
                .contains("codecs/src/main/java/Old.java")
                .doesNotContain("New.java");
    }

    @ParameterizedTest
    @CsvSource({
        "java, JavaLint",
        "mvn, spotless:check",
        "mvn, -Dtest=!",
        "mvn, -Dtest=io/lockstep/simulation",
        "mvn, -Dtest=io/lockstep/cell",
        "mvn, -Dtest=io/lockstep/chaostests"
    })
    void shouldFailIfOneStageFailsAndStillRunTheOthers(String program, String argument) throws Exception {
        installSourceTree();
        script("jdk/bin/" + program, "[[ $* != *'" + argument + "'* ]]");

        assertThat(lockstep(1, "test", "--all")).contains("Testing cell", "checked Python");
    }
}

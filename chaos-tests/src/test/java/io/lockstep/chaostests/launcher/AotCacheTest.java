package io.lockstep.chaostests.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Trains the AOT caches in an installation with the libraries of a package, and uses them after it has been moved. */
@Tag("slow")
@Tag("long")
final class AotCacheTest {
    private static final Path ROOT =
            Path.of(System.getProperty("lockstep.root", "..")).toAbsolutePath().normalize();

    /** With AOTMode=on, a JVM exits if it cannot use the cache, instead of ignoring it. */
    private static final String SCRIPT = """
        set -euo pipefail
        root=$1 jdk=$2 home=$1 is_package=''
        . "$root/ops/launcher/jvm.sh"
        . "$root/ops/package/libraries.sh"
        stage_libraries "$3/packed/lib" cell

        home=$3/packed is_package=1
        . "$root/ops/launcher/jvm.sh"
        train 50
        mv "$3/packed" "$3/unpacked"

        home=$3/unpacked
        . "$root/ops/launcher/jvm.sh"
        for command in core:node cell:edge; do
            select_jvm "${command%:*}"
            echo "${aot[0]}"
            "$jdk/bin/java" "${access[@]}" "${aot[@]}" -XX:AOTMode=on -cp "$class_path" \\
                io.lockstep.cli.LockstepMain "${command#*:}" --help
        done
        """;

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldTrainCachesThatAreValidWhereverThePackageIsUnpacked(@TempDir Path folder)
            throws IOException, InterruptedException {
        final Path log = folder.resolve("output");
        final Process process = new ProcessBuilder(
                        "bash",
                        "-c",
                        SCRIPT,
                        "bash",
                        ROOT.toString(),
                        System.getProperty("java.home"),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        final boolean hasEnded = process.waitFor(4, TimeUnit.MINUTES);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        final String output = Files.readString(log);

        assertThat(hasEnded).as(output).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        assertThat(output)
                .doesNotContain("Margin is insufficient")
                .containsSubsequence(
                        "unpacked/lib/lockstep-core.aot",
                        "Usage: lockstep node",
                        "unpacked/lib/lockstep-cell.aot",
                        "Usage: lockstep edge");
        assertThat(folder.resolve("unpacked/lib"))
                .isDirectoryContaining("glob:**/cluster-node-*.jar")
                .isDirectoryNotContaining("glob:**/{edge,backtest,venue-simulator,connect}-*.jar");
    }
}

package io.lockstep.chaostests.reference;

import io.lockstep.cell.deploy.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A built source tree, whose launcher starts processes as {@code up} does in a compact deployment.
 *
 * @param prefix the words before each command, such as those that enter a network namespace
 */
public record Installation(Path home, List<String> prefix) {
    public Installation(Path home) {
        this(home, List.of());
    }

    public static Installation current() {
        final String home = System.getProperty("lockstep.home", System.getProperty("lockstep.root", "."));
        return new Installation(Path.of(home).toAbsolutePath().normalize());
    }

    /** The command line of {@code lockstep ARGUMENTS} in a deployment's folder. */
    public List<String> command(Path folder, List<String> arguments) {
        final List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                "cd \"$0\" && exec env \"$@\" 2>&1",
                folder.toString(),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "LOCKSTEP_CONFIG=",
                "LOCKSTEP_NO_BUILD=1",
                "LOCKSTEP_COMPACT=1",
                home.resolve("lockstep").toString()));
        command.addAll(0, prefix);
        command.addAll(arguments);
        return command;
    }

    /** @throws IOException with the command's output, if it fails */
    String run(Path folder, String... arguments) throws IOException {
        return Shell.withTimeout(Duration.ofMinutes(5)).require(command(folder, List.of(arguments)));
    }

    /** From release 0.7.0. */
    boolean hasExtremeInstruments() {
        return Files.exists(
                home.resolve("gateway-ingress/src/main/java/io/lockstep/gatewayingress/feed/SyntheticCoin.java"));
    }

    /** From release 0.6.0. */
    boolean hasHedgedPositions() {
        return Files.exists(home.resolve("ops/docs/trading/hedging.md"));
    }
}

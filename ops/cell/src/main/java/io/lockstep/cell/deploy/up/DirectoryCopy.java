package io.lockstep.cell.deploy.up;

import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Copies a cell's settings, secrets and strategies with tar, which keeps their permissions. */
final class DirectoryCopy {
    static final String FILE = "lockstep.conf";

    private static final Pattern REMOTE = Pattern.compile("([^/]+):(?:~/)?(.*)");

    private DirectoryCopy() {}

    /** Overwrites nothing. The deployment file appears last, so that a repetition completes an interrupted copy. */
    static void fetch(String source, Path target, Consumer<String> lines) throws IOException {
        if (Files.exists(target.resolve(FILE))) {
            lines.accept(target.resolve(FILE) + " exists, so nothing is copied from " + source);
            return;
        }
        final Path received = Files.createTempDirectory(target, ".rejoin-");
        try {
            final List<Process> pipeline = ProcessBuilder.startPipeline(List.of(
                    new ProcessBuilder(packCommand(source)).redirectError(ProcessBuilder.Redirect.INHERIT),
                    new ProcessBuilder("tar", "-C", received.toString(), "-xpf", "-")
                            .redirectError(ProcessBuilder.Redirect.INHERIT)));
            final long failures = pipeline.stream()
                    .filter(process -> process.onExit().join().exitValue() != 0)
                    .count();
            if (failures > 0 || Files.notExists(received.resolve(FILE))) {
                throw new IOException("cannot copy " + source + ". --from must name the directory with " + FILE
                        + ", for a user who can read its secrets");
            }
            try (Stream<Path> files = Files.walk(received)) {
                for (final Path file :
                        files.filter(each -> !Files.isSymbolicLink(each)).toList()) {
                    DurableFiles.force(file);
                }
            }
            try (Stream<Path> files = Files.list(received)) {
                for (final Path file : files.sorted(Comparator.comparing(each -> each.endsWith(FILE)))
                        .toList()) {
                    if (Files.notExists(target.resolve(file.getFileName()))) {
                        Files.move(file, target.resolve(file.getFileName()));
                    }
                }
            }
            DurableFiles.force(target);
            lines.accept("copied the settings and secrets from " + source);
        } finally {
            try (Stream<Path> files = Files.walk(received)) {
                for (final Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Empty for a directory of this machine. */
    static Optional<String> host(String source) {
        final Matcher remote = REMOTE.matcher(source);
        return remote.matches() ? Optional.of(remote.group(1).replaceAll("[\\[\\]]", "")) : Optional.empty();
    }

    static List<String> packCommand(String source) {
        final Matcher remote = REMOTE.matcher(source);
        return remote.matches()
                ? List.of(
                        "ssh",
                        "--",
                        host(source).orElseThrow(),
                        String.join(
                                " ",
                                tar(
                                        remote.group(2).isEmpty()
                                                ? "."
                                                : "'" + remote.group(2).replace("'", "'\\''") + "'")))
                : tar(source);
    }

    private static List<String> tar(String directory) {
        return List.of("tar", "-C", directory, "--exclude=./data", "-cf", "-", ".");
    }
}

package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cli.LockstepMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the manual's commands with Bash, in a directory that is also the home directory and has the command {@code lockstep}. */
final class ManualShell {
    static final Path ROOT = Path.of(System.getProperty("lockstep.root", "../.."));
    static final long TIMEOUT_MINUTES = 4;

    private static final String INDENT = "    ";

    private final Path directory;

    ManualShell(Path directory) throws IOException {
        this.directory = directory;
        final List<String> options = ChildProcess.jvmArguments(
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx512m", "-Dlockstep.log=WARN"));
        final List<String> words = ChildProcess.command(options, LockstepMain.class.getName(), List.of()).stream()
                .map(word -> "'" + word + "'")
                .toList();
        // Like the real launcher, it finds the working directory's deployment file.
        final String script = """
            #!/bin/sh
            [ ! -f lockstep.conf ] || deployment=lockstep.conf
            exec %s "-Dlockstep.config=$deployment" %s "$@"
            """.formatted(words.getFirst(), String.join(" ", words.subList(1, words.size())));
        final Path launcher = Files.writeString(directory.resolve("lockstep"), script);
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        linkMavenRepository();
    }

    /** {@code strategy build} installs Lockstep into the local repository, which must not be the developer's own. */
    private void linkMavenRepository() throws IOException {
        final Path real =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        linkChildren(real, directory.resolve("repository"), "io");
        linkChildren(real.resolve("io"), directory.resolve("repository/io"), "lockstep");
    }

    private static void linkChildren(Path from, Path to, String except) throws IOException {
        Files.createDirectory(to);
        try (Stream<Path> children = Files.list(from)) {
            for (final Path child :
                    children.filter(each -> !each.endsWith(except)).toList()) {
                Files.createSymbolicLink(to.resolve(child.getFileName()), child);
            }
        }
    }

    /** A page's commands in their order, without comments. Shell lines before a command belong to it. */
    static List<String> commands(String page) throws IOException {
        final List<String> commands = new ArrayList<>();
        String before = "";
        for (final String line : Files.readAllLines(ROOT.resolve("ops/docs").resolve(page))) {
            if (line.startsWith(INDENT + "lockstep ")) {
                commands.add(before + line.replaceFirst("\\s+# .*", "").strip());
                before = "";
            } else if (line.matches(INDENT + "(\\w+=\\$\\(|printf ).*")) {
                before += line.strip() + "\n";
            }
        }
        assertThat(commands).as(page).isNotEmpty();
        return commands;
    }

    Process start(String command, Path output) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder("bash", "-ec", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("HOME", directory.toString());
        builder.environment().put("LOCKSTEP_HISTORY", directory.resolve("cache").toString());
        builder.environment()
                .put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -Dmaven.repo.local=" + directory.resolve("repository"));
        return builder.start();
    }

    /** Returns the command's output. */
    String run(String command, int exitCode) throws IOException, InterruptedException {
        final Path output = directory.resolve("output.txt");
        final Process process = start(command, output);
        try {
            final boolean hasExited = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            final String text = Files.readString(output);
            assertThat(hasExited).as("%s timed out:%n%s", command, text).isTrue();
            assertThat(process.exitValue()).as("%s%n%s", command, text).isEqualTo(exitCode);
            return text;
        } finally {
            kill(process);
        }
    }

    static void kill(Process process) {
        final List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
    }
}

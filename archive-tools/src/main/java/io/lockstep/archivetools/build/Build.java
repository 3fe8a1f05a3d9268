package io.lockstep.archivetools.build;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A build of Lockstep that answers questions about a log in a process of its own.
 *
 * @param name for people
 * @param command that runs its {@code archive}
 */
public record Build(String name, List<String> command) {
    /**
     * Another one.
     *
     * @param directory a clone, or an unpacked package
     */
    public static Build in(Path directory) throws IOException {
        final Path launcher = Files.exists(directory.resolve("lockstep"))
                ? directory.resolve("lockstep")
                : directory.resolve("bin").resolve("lockstep");
        if (!Files.isExecutable(launcher) || Files.isDirectory(launcher)) {
            throw new IOException(
                    "no build in " + directory + ": expected a clone or an unpacked package with lockstep");
        }
        return new Build(directory.toString(), List.of(launcher.toAbsolutePath().toString(), "archive"));
    }

    /** The one that this is. */
    public static Build here(Class<?> main) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--") || argument.startsWith("-Xmx"))
                .forEach(command::add);
        command.addAll(List.of("-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), main.getName()));
        return new Build("this build", command);
    }

    /** Its errors go where this program's go. */
    Process start(List<String> question) throws IOException {
        return start(question, ProcessBuilder.Redirect.INHERIT);
    }

    private Process start(List<String> question, ProcessBuilder.Redirect errors) throws IOException {
        final List<String> words = new ArrayList<>(command);
        words.addAll(question);
        return new ProcessBuilder(words).redirectError(errors).start();
    }

    /** @throws IOException where it could not tell */
    void awaitEnd(Process process) throws IOException {
        try {
            if (process.waitFor() != 0) {
                throw new IOException(name + " could not read the log: see its error above");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /**
     * All that it answers.
     *
     * @throws IOException where it has no answer: an older build may not know the question
     */
    String answer(List<String> question) throws IOException {
        final Process process = start(question, ProcessBuilder.Redirect.DISCARD);
        final String answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            awaitEnd(process);
        } catch (IOException e) {
            throw new IOException(name + " does not support archive " + question.getFirst(), e);
        }
        return answer;
    }
}

package io.lockstep.backtest.project;

import io.lockstep.codecs.Release;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep strategy build}. */
@Command(
        name = "build",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Compiles and tests a project with Maven, checks the jar and its constructors, and prints its path.",
            "It first installs Lockstep into the local Maven repository; after that, mvn package and IDEs work too. Needs Maven and JDK 25."
        })
final class BuildCommand implements Callable<Integer> {
    /** Maven prints colour codes even in batch mode. */
    private static final Pattern COLOURS = Pattern.compile("\\x1b\\[[0-9;]*m");

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            defaultValue = ".",
            description = "The project (default: the current folder).")
    private Path folder = Path.of(".");

    @Mixin
    private final JarReview review = new JarReview();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(folder.resolve("pom.xml"))) {
            throw new IOException(folder + " has no pom.xml: give the folder of your project, or create one with"
                    + " lockstep strategy new NAME");
        }
        final PrintWriter out = spec.commandLine().getOut();
        installLockstep();
        out.println("building " + folder + " …");
        out.flush();
        // A project names the release that created it, but only this one was installed.
        if (run(folder, "mvn", "-B", "-ntp", "-q", "-Dlockstep.version=" + Release.VERSION, "package") != 0) {
            spec.commandLine()
                    .getErr()
                    .println("lockstep strategy build: compilation or a test failed: see Maven's output above");
            return 1;
        }
        final Path jar = newestJar();
        review.run(jar, out);
        out.printf("""
            Backtest it:    lockstep backtest --strategy %s --symbol SYMBOLS   (or --source FILES)
            Paper-trade it: lockstep demo --strategy-jar %s
            """, jar, jar);
        return 0;
    }

    private void installLockstep() throws IOException {
        final Path home = Path.of(System.getProperty("lockstep.home", "."));
        if (!Files.isRegularFile(home.resolve("pom.xml"))) {
            final LocalRepository repository = LocalRepository.ofUser(
                    Path.of(System.getProperty("user.home")),
                    System.getenv().getOrDefault("MAVEN_OPTS", "") + " "
                            + System.getenv().getOrDefault("MAVEN_ARGS", ""));
            repository.installDocumentation(home.resolve("api"));
            repository.install(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                    .filter(entry -> entry.endsWith(".jar"))
                    .map(Path::of)
                    .toList());
        } else if (run(home, home.resolve("lockstep").toString(), "package", "--install") != 0) {
            throw new IOException("Lockstep could not be installed into the local Maven repository: see above");
        }
    }

    /** Runs a program in a folder, and prints its output. */
    private int run(Path directory, String... words) throws IOException {
        final ProcessBuilder builder =
                new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
        final Path javaHome = Path.of(System.getProperty("java.home"));
        if (!Files.exists(javaHome.resolve("bin").resolve("javac"))) { // the launcher prefers a JDK, if it finds one
            throw new IOException("building needs JDK 25 or newer, but only the Java runtime " + javaHome
                    + " was found. Install a JDK, for example Eclipse Temurin (adoptium.net), or set JAVA_HOME to it");
        }
        builder.environment().put("JAVA_HOME", javaHome.toString());
        builder.environment() // Maven's own libraries warn otherwise
                .merge("MAVEN_OPTS", "--sun-misc-unsafe-memory-access=allow", (theirs, ours) -> ours + " " + theirs);
        final PrintWriter out = spec.commandLine().getOut();
        final Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new IOException(
                    "cannot run " + words[0] + ": install Maven and JDK 25 or newer (" + e.getMessage() + ")", e);
        }
        process.getOutputStream().close();
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().map(line -> COLOURS.matcher(line).replaceAll("")).forEach(line -> {
                if (!line.isEmpty()) {
                    out.println(line);
                    out.flush();
                }
            });
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private Path newestJar() throws IOException {
        final List<Path> jars = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder.resolve("target"), "*.jar")) {
            all.forEach(jars::add);
        }
        Path newest = null;
        for (final Path jar : jars) {
            if (newest == null || Files.getLastModifiedTime(jar).compareTo(Files.getLastModifiedTime(newest)) > 0) {
                newest = jar;
            }
        }
        if (newest == null) {
            throw new IOException("Maven produced no jar in " + folder.resolve("target"));
        }
        return newest.normalize();
    }
}

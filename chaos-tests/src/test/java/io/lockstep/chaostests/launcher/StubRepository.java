package io.lockstep.chaostests.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;

/** A Git repository with some of the project's scripts, and stubs for the programs that they call. */
record StubRepository(Path home) {
    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", ".."));

    void copy(String... files) throws IOException {
        for (String file : files) {
            Files.copy(ROOT.resolve(file), create(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    void write(String file, String text) throws IOException {
        Files.writeString(create(file), text);
    }

    void stub(String file, String script) throws IOException {
        write(file, "#!/usr/bin/env bash\n" + script + "\n");
        Files.setPosixFilePermissions(home.resolve(file), PosixFilePermissions.fromString("rwx------"));
    }

    private Path create(String file) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        return home.resolve(file);
    }

    void commit() throws IOException, InterruptedException {
        Programs.require("git");
        write(".gitignore", "target/\n");
        run(
                0,
                "git init -q && git config user.name test && git config user.email test && git add . && git commit -qm test");
    }

    /** Runs a shell command with the stubs in {@code bin} first on the PATH, and returns its output. */
    String run(int exitCode, String command) throws IOException, InterruptedException {
        final Path output = create("target/output");
        final ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", home.toString());
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        builder.environment().merge("PATH", home.resolve("bin").toString(), (old, ours) -> ours + ":" + old);
        final Process process = builder.start();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(exitCode);
        return Files.readString(output);
    }
}

package io.lockstep.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that share memory, and cannot see each other. */
final class RuntimeDirectoryTest {
    @TempDir
    private Path memory;

    /** Another process, which has a directory until it is killed. */
    public static void main(String[] args) throws IOException {
        System.out.println(new RuntimeDirectory(Path.of(args[0]), "other").path());
        final int _ = System.in.read();
    }

    /** A kill of several cells has a thread for each. */
    @Test
    void shouldAnswerSeveralThreadsAtOnce() throws IOException {
        Files.createFile(memory.resolve("lock"));

        assertThat(IntStream.range(0, 20_000).parallel().allMatch(_ -> RuntimeDirectory.isAbandoned(memory)))
                .isTrue();
    }

    @Test
    void shouldLeaveWhatLivesAndRemoveWhatIsLeft() throws Exception {
        final Process other = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RuntimeDirectoryTest.class.getName(),
                        memory.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            final Path its = Path.of(other.inputReader().readLine());
            // As a process looks that is in another container: nobody has its number here.
            final Path unseen = Files.move(its, memory.resolve("lockstep-999999999-node-0"));
            try (RuntimeDirectory own = new RuntimeDirectory(memory, "node-0")) {
                assertThat(unseen).isDirectory();
                assertThat(own.path()).isDirectory();
                other.destroyForcibly();
                assertThat(other.waitFor(1, TimeUnit.MINUTES)).isTrue();
                new RuntimeDirectory(memory, "node-1").close();
                assertThat(unseen).doesNotExist();
                assertThat(own.path()).isDirectory();
            }
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void shouldNotShareOneWithAProcessOfTheSameNumber() throws IOException {
        final Path same = memory.resolve("lockstep-" + ProcessHandle.current().pid() + "-feed");
        Files.createFile(Files.createDirectory(same).resolve("cnc.dat"));
        try (RuntimeDirectory own = new RuntimeDirectory(memory, "feed")) {
            assertThat(own.path()).isNotEqualTo(same);
        }
        assertThat(same.resolve("cnc.dat")).exists();
        assertThat(memory).isDirectoryContaining(same::equals);
    }

    @Test
    void shouldNoticeEachDeletedFileThatItNeeds() throws IOException {
        for (final String name : List.of("", "lock", "kill-switch", "aeron", "aeron/images")) {
            try (RuntimeDirectory own = new RuntimeDirectory(memory, "gateway-1")) {
                assertThat(own.deletedFile()).isEmpty();
                Files.createDirectories(own.path().resolve("aeron/images"));
                Files.createFile(own.path().resolve("kill-switch"));
                assertThat(own.deletedFile()).isEmpty();
                IoUtil.delete(own.file(name), false);
                assertThat(own.deletedFile()).as(name).isPresent();
            }
        }
    }

    /** A service that has closed one directory, and uses another. */
    static final class Service {
        public static void main(String[] args) throws IOException {
            RuntimeWatch.start();
            new RuntimeDirectory("closed").close();
            IoUtil.delete(new RuntimeDirectory("deleted").file(""), false);
            final int _ = System.in.read();
        }
    }

    @Test
    void shouldEndAServiceWhoseDirectoryVanishes() throws Exception {
        final Process service = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Service.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(service.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(service.exitValue()).isEqualTo(3);
            assertThat(service.inputReader().readAllAsString()).contains("-deleted/lock was deleted");
        } finally {
            service.destroyForcibly();
        }
    }

    @Test
    void shouldKeepTwoOfOneRoleInOneProcess() {
        try (RuntimeDirectory first = new RuntimeDirectory(memory, "backup");
                RuntimeDirectory second = new RuntimeDirectory(memory, "backup")) {
            new RuntimeDirectory(memory, "node-0").close();
            assertThat(first.path()).isDirectory().isNotEqualTo(second.path());
            assertThat(second.path()).isDirectory();
        }
    }

    /** A member's data has a lock, too, which nobody holds while the member does not run. */
    @Test
    void shouldLeaveWhatPeopleKeepThere() throws IOException {
        for (final String name : List.of("lockstep-node-0", "lockstep-0", "lockstep-2026-12-24")) {
            Files.createFile(Files.createDirectory(memory.resolve(name)).resolve("lock"));
        }
        new RuntimeDirectory(memory, "feed").close();
        assertThat(memory).isDirectoryContaining("glob:**/lockstep-node-0");
        assertThat(memory).isDirectoryContaining("glob:**/lockstep-0");
        assertThat(memory).isDirectoryContaining("glob:**/lockstep-2026-12-24");
    }

    @Test
    void shouldUseTheDiskWhereThereIsNoMemory() {
        assertThat(RuntimeDirectory.choose(memory.resolve("none"), memory, 1)).isEqualTo(memory);
        assertThat(RuntimeDirectory.choose(memory, Path.of("/"), 1)).isEqualTo(memory);
    }
}

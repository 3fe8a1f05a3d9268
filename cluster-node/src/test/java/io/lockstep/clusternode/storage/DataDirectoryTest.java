package io.lockstep.clusternode.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.clusternode.backup.MemberCopy;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoryTest {
    @TempDir
    private Path path;

    @Test
    void shouldBelongToOneMemberAtATime() throws IOException {
        try (DataDirectory first = new DataDirectory(path)) {
            assertThat(first.archive()).hasParent(path.toFile());
            assertThatThrownBy(() -> new DataDirectory(path).close())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("another process uses " + path);
        }
        new DataDirectory(path).close();
    }

    @Test
    void shouldNotBeginAnewWhereSomebodyHasDeletedTheLogOnly() throws IOException {
        try (DataDirectory directory = new DataDirectory(path)) {
            directory.checkWhole();
            Files.createDirectories(directory.cluster().toPath());
            Files.write(directory.cluster().toPath().resolve("recording.log"), new byte[64]);
            assertThatThrownBy(directory::checkWhole).hasMessageContaining("the log in " + directory.archive());
            Files.createDirectories(directory.archive().toPath());
            Files.write(directory.archive().toPath().resolve("0-0.rec"), new byte[64]);
            directory.checkWhole();
        }
    }

    @Test
    void shouldSayWhereItsLinkLeadsNowhere() throws IOException {
        final Path link = Files.createSymbolicLink(path.resolve("node-0"), path.resolve("disk/node-0"));
        assertThatThrownBy(() -> new DataDirectory(link).close())
                .hasMessageContaining("is a link to " + path.resolve("disk/node-0") + ", which does not exist");
        assertThat(path.resolve("disk")).doesNotExist();
    }

    @Test
    void shouldBeOfNoUseAsABackupThatIsNotWholeYet() throws IOException {
        Files.createFile(DataDirectory.unfinished(path));
        try (DataDirectory directory = new DataDirectory(path)) {
            assertThatThrownBy(directory::checkWhole).hasMessageContaining("incomplete backup");
        }
        assertThatThrownBy(() -> MemberCopy.make(path, path.resolve("copy"))).hasMessageContaining("incomplete backup");
    }

    /** As {@code archive verify} holds it, to see whether the member runs. */
    @Test
    void shouldNotMindSomebodyWhoLooksAtTheLock() throws IOException {
        new DataDirectory(path).close();
        try (FileChannel channel = FileChannel.open(path.resolve("lock"), StandardOpenOption.READ)) {
            final FileLock look = channel.lock(0, Long.MAX_VALUE, true);
            final Thread opener = Thread.currentThread();
            final CompletableFuture<Void> end = CompletableFuture.runAsync(() -> {
                // The opener pauses after a failed attempt. If it gives up, the channel is closed.
                while (opener.getState() == Thread.State.RUNNABLE && look.isValid()) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                }
                release(look);
            });
            new DataDirectory(path).close();
            end.join();
        }
    }

    private static void release(FileLock lock) {
        try {
            lock.release();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}

package io.lockstep.chaostests.members;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Asks Linux whether a file has dirty pages, which a power failure would lose. */
final class PageCache {
    private static final Path MAPPINGS = Path.of("/proc/self/smaps");

    private PageCache() {}

    /** Memory file systems never write pages back. */
    static boolean isObservable(Path directory) throws IOException {
        return Files.exists(MAPPINGS)
                && List.of("ext4", "xfs").contains(Files.getFileStore(directory).type());
    }

    static boolean isDirty(Path file) {
        try (Arena arena = Arena.ofConfined();
                FileChannel channel = FileChannel.open(file)) {
            final MemorySegment pages = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
            pages.load();
            return Files.readAllLines(MAPPINGS).stream()
                    .dropWhile(line -> !line.startsWith(Long.toHexString(pages.address()) + "-"))
                    .takeWhile(line -> !line.startsWith("VmFlags"))
                    .anyMatch(line -> line.matches("(Shared|Private)_Dirty: +[1-9].*"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

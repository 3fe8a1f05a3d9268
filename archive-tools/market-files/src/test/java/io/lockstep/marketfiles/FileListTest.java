package io.lockstep.marketfiles;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileListTest {
    @Test
    void shouldFindEachFileOnceThroughLinkedFolders(@TempDir Path directory) throws IOException {
        final Path spot = Files.createDirectories(directory.resolve("disk/spot"));
        final Path futures = Files.createDirectory(directory.resolve("other-disk"));
        Files.createFile(spot.resolve("BTC.csv"));
        Files.createFile(futures.resolve("ETH.csv"));
        Files.createFile(futures.resolve("ETH-8h-mark.csv"));
        final Path data = Files.createSymbolicLink(directory.resolve("data"), directory.resolve("disk"));
        Files.createSymbolicLink(data.resolve("futures"), futures);
        Files.createSymbolicLink(data.resolve("latest"), spot);
        Files.createSymbolicLink(data.resolve("loop"), directory);

        assertThat(FileList.find(List.of(data.toString())))
                .containsExactly(data.resolve("futures/ETH.csv"), data.resolve("spot/BTC.csv"));
        assertThat(FileList.findMarkCandles(List.of(data.toString())))
                .containsExactly(data.resolve("futures/ETH-8h-mark.csv"));
    }
}

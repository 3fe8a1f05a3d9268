package io.lockstep.chaostests.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the check looks at in the end is found where it is wrong. */
final class UpkeepFindingsTest {
    private static final String SUM_OF_NOTHING = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
    private static final long MEGABYTE = 1 << 20;

    @TempDir
    private Path directory;

    @Test
    void shouldFindWhatIsNotInAColdCopyAsItWasBrought() throws IOException {
        final Path copy = Files.createDirectories(directory.resolve("node-0"));
        Files.createFile(copy.resolve("0-0.rec"));
        Files.writeString(copy.resolve("0-1.rec"), "spoiled");
        Files.createFile(copy.resolve("0-3.rec"));
        Files.createFile(copy.resolve("0-4.rec.new-0"));
        Files.write(
                copy.resolve("SHA256SUMS"),
                List.of(SUM_OF_NOTHING + "  0-0.rec", SUM_OF_NOTHING + "  0-1.rec", SUM_OF_NOTHING + "  0-2.rec"));
        final ColdFiles found = ColdFiles.of(directory, Set.of(copy));
        assertThat(found.files()).isEqualTo(3);
        assertThat(found.findings())
                .satisfiesExactly(
                        spoiled -> assertThat(spoiled).contains("0-1.rec does not match"),
                        missing -> assertThat(missing).contains("0-2.rec is in SHA256SUMS, but does not exist"),
                        unlisted -> assertThat(unlisted).contains("0-3.rec is not in"));
    }

    @Test
    void shouldTellADiskThatFillsFromOneThatDoesNot() {
        final List<Long> steady = LongStream.range(0, 600)
                .map(i -> (20 + i % 10) * MEGABYTE)
                .boxed()
                .toList();
        final List<Long> growing =
                LongStream.range(0, 600).map(i -> i * MEGABYTE).boxed().toList();
        assertThat(DiskUse.Halves.of(steady).isFlat()).isTrue();
        assertThat(DiskUse.Halves.of(growing).isFlat()).isFalse();
    }
}

package io.lockstep.chaostests.members;

import io.lockstep.codecs.segment.SegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** One seeded fault in one file of a stopped member. */
record Corruption(Path file, Kind kind, int offset) {
    private static final int BLOCK = 512;

    enum Kind {
        FLIPPED_BIT,
        ZEROED_BLOCK,
        TRUNCATION,
        DELETION
    }

    /** Half of the faults strike the log. All strike the written part of a file. */
    static Corruption apply(Path directory, long seed) throws IOException {
        final SplittableRandom random = new SplittableRandom(seed);
        final boolean isInLog = random.nextBoolean();
        final List<Path> files;
        try (Stream<Path> all = Files.walk(directory, 2)) {
            files = all.filter(
                            file -> Files.isRegularFile(file) && file.toFile().length() > 0)
                    .filter(file -> file.toFile().getName().matches("0-[0-9]+\\.recz?") == isInLog)
                    .sorted()
                    .toList();
        }
        final Path file = files.get(random.nextInt(files.size()));
        final byte[] bytes = Files.readAllBytes(file);
        final int offset = random.nextInt(Math.max(1, new SegmentFile.Block(0, new UnsafeBuffer(bytes)).writtenEnd()));
        final Kind kind =
                random.nextInt(3) == 0 ? Kind.FLIPPED_BIT : Kind.values()[random.nextInt(Kind.values().length)];
        switch (kind) {
            case FLIPPED_BIT -> {
                bytes[offset] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                Files.write(file, bytes);
            }
            case ZEROED_BLOCK -> {
                Arrays.fill(bytes, offset & -BLOCK, Math.min(bytes.length, (offset & -BLOCK) + BLOCK), (byte) 0);
                Files.write(file, bytes);
            }
            case TRUNCATION -> Files.write(file, Arrays.copyOf(bytes, offset));
            case DELETION -> Files.delete(file);
        }
        return new Corruption(file, kind, offset);
    }
}

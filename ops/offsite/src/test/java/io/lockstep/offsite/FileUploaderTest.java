package io.lockstep.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.MinioServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class FileUploaderTest {
    private static final int CHUNK = 1 << 20;

    @TempDir
    private Path directory;

    @Test
    void shouldRestoreAFileUpToAnyEndAndZerosAfterIt() throws IOException {
        System.setProperty("aws.disableEc2Metadata", "true");
        final byte[] content = new byte[2 * CHUNK + 5];
        new Random(1).nextBytes(content);
        final Path file = Files.write(directory.resolve("segment"), content);
        try (MinioServer s3 = new MinioServer()) {
            s3.start();
            final List<String> settings = List.of(
                    "url=s3://" + MinioServer.BUCKET,
                    "endpoint=" + s3.url(),
                    "access-key=" + MinioServer.ACCESS_KEY,
                    "secret-key=" + MinioServer.SECRET_KEY);
            try (Bucket bucket = new Bucket(OffsiteConfig.load(null, settings))) {
                final Chunks chunks = new Chunks(bucket);
                final FileUploader uploader = new FileUploader(chunks, new HashSet<>());
                for (final int end : new int[] {0, 1, CHUNK, CHUNK + 1, content.length, 3 * CHUNK}) {
                    new Downloader(chunks).download(Map.of("copy", uploader.uploadUpTo(file, end)), directory);

                    assertThat(Arrays.mismatch(
                                    Files.readAllBytes(directory.resolve("copy")),
                                    Arrays.copyOf(Arrays.copyOf(content, end), content.length)))
                            .as("first difference with the end at %d", end)
                            .isEqualTo(-1);
                }
            }
        }
    }
}

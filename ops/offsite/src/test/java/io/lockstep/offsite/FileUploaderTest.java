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
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class FileUploaderTest {
    private static final int CHUNK = 1 << 20;
    private static final int BLOCK = 64 << 10;

    @TempDir
    private Path directory;

    private static MinioServer s3;
    private static Bucket bucket;
    private static Chunks chunks;
    private static FileUploader uploader;

    @BeforeAll
    static void startServer() throws IOException {
        System.setProperty("aws.disableEc2Metadata", "true");
        s3 = new MinioServer();
        s3.start();
        bucket = new Bucket(OffsiteConfig.load(
                null,
                List.of(
                        "url=s3://" + MinioServer.BUCKET,
                        "endpoint=" + s3.url(),
                        "access-key=" + MinioServer.ACCESS_KEY,
                        "secret-key=" + MinioServer.SECRET_KEY)));
        chunks = new Chunks(bucket);
        uploader = new FileUploader(chunks, new HashSet<>());
    }

    @AfterAll
    static void stopServer() {
        CloseHelper.closeAll(bucket, s3);
    }

    @Test
    void shouldRestoreAFileUpToAnyEndAndZerosAfterIt() throws IOException {
        final byte[] content = new byte[2 * CHUNK + 5];
        new Random(1).nextBytes(content);
        final Path file = Files.write(directory.resolve("segment"), content);

        for (final int end : new int[] {0, 1, CHUNK, CHUNK + 1, content.length, 3 * CHUNK}) {
            final byte[] expected = Arrays.copyOf(Arrays.copyOf(content, end), content.length);
            assertThat(Arrays.mismatch(restore(uploader.uploadUpTo(file, end)), expected))
                    .as("first difference with the end at %d", end)
                    .isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, BLOCK - 1, BLOCK, CHUNK, 2 * CHUNK + 4})
    void shouldNotStoreTheZerosAfterASnapshot(int lastByte) throws IOException {
        final byte[] content = new byte[2 * CHUNK + 5];
        content[lastByte] = 1;

        final Manifest.Entry entry =
                uploader.uploadComplete(Files.write(directory.resolve("snapshot"), content), null, _ -> {});

        assertThat(chunks.get(entry.chunks().values().iterator().next()).length)
                .isBetween(lastByte + 1, lastByte + BLOCK);
        assertThat(Arrays.mismatch(restore(entry), content)).isEqualTo(-1);
    }

    private byte[] restore(Manifest.Entry entry) throws IOException {
        new Downloader(chunks).download(Map.of("copy", entry), directory);
        return Files.readAllBytes(directory.resolve("copy"));
    }
}

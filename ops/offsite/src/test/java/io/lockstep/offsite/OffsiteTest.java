package io.lockstep.offsite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.RecordingLog;
import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.clusternode.Member;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.storage.DataSwap;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.log.StatusPages;
import io.lockstep.services.MinioServer;
import io.lockstep.services.Server;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A cell of one member with small segments and retention, and a real S3 server on this machine. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
final class OffsiteTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path directory;

    private Path file;

    @BeforeAll
    static void disableInstanceMetadata() {
        System.setProperty("aws.disableEc2Metadata", "true");
    }

    private void describe(MinioServer s3) throws IOException {
        Principals.create(directory.resolve("principals"), List.of("member-0", "operator"));
        file = Files.writeString(directory.resolve("lockstep.conf"), """
                deployment { members = ["127.0.0.1:%d"], secrets = "file:%s/principals" }
                node { log-term-length = 64K, segment-length = 64K, idle = sleep, retain { cold-dir = "%2$s/cold", days = 0, snapshots = 3 } }
                node.snapshots.log-bytes = 0
                operator.timeout = 60s
                offsite { url = "s3://%s/prod", endpoint = "%s", access-key = %s, secret-key = %s, backup-dir = "%2$s/data/node-0" }
                """.formatted(
                        Server.freePort(),
                        directory,
                        MinioServer.BUCKET,
                        s3.url(),
                        MinioServer.ACCESS_KEY,
                        MinioServer.SECRET_KEY));
    }

    private String run(int exitCode, Object command, String... arguments) {
        final StringWriter text = new StringWriter();
        final PrintWriter writer = new PrintWriter(text, true);
        final int actual =
                new CommandLine(command).setOut(writer).setErr(writer).execute(arguments);
        assertThat(actual).as(text.toString()).isEqualTo(exitCode);
        return text.toString();
    }

    private static void await(BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - startNs).isLessThan(TIMEOUT_NS);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Writes to the log until retention has moved a compressed segment to cold storage, and has left another. */
    private void ageLog(Member member) throws IOException {
        try (OperatorDesk desk = new OperatorDesk(OperatorConfig.load(file, List.of()))) {
            final Commands commands = new Commands(desk, TIMEOUT_NS);
            // A snapshot is confirmed through the status page, whose first response can be slow.
            StatusPages.status(OperatorConfig.load(file, List.of()).cluster(), 0);
            for (final int position : List.of(70_000, 200_000, 200_000)) {
                while (member.state().position() < position) {
                    commands.checkpoint();
                }
                commands.checkpoint();
                final long previous = member.snapshotPosition();
                desk.takeSnapshot();
                await(() -> member.snapshotPosition() > previous);
            }
            await(() -> member.logBegin() > 0 && member.compressedEnd() > member.logBegin());
        }
    }

    @Test
    void shouldRestoreALostCellAndReadItsColdLog() throws IOException {
        try (MinioServer s3 = new MinioServer()) {
            s3.start();
            describe(s3);
            final OffsiteConfig config = OffsiteConfig.load(file, List.of());
            final Path data = directory.resolve("data/node-0");
            try (Bucket bucket = new Bucket(config)) {
                assertThat(run(1, new RestoreMain(), "--config=" + file))
                        .contains("there is no backup at s3://backups/prod/");
                final Manifest manifest = uploadRunningCell(config, bucket);
                assertThat(run(1, new RestoreMain(), "--config=" + file)).contains("is not empty");
                refuseToOverwrite(bucket, data, manifest);
                IoUtil.delete(data.toFile(), false);

                run(0, new RestoreMain(), "--config=" + file);
                try (Member restored = new Member(NodeConfig.load(file, List.of()))) {
                    await(() -> restored.state().position() > manifest.position());
                    assertThat(CellIdentity.format(restored.state().cellIdentity()))
                            .isEqualTo(manifest.cellIdentity());
                    await(() -> run(0, new CommandMain(), "--config=" + file, "show")
                            .contains("LOG_LOSS"));
                }

                final Path cached = CachedLog.fetch(config, directory.resolve("cache"));
                assertThat(cached.resolve("archive/" + manifest.logRecording() + "-0.recz"))
                        .exists();
                run(0, ArchiveMain.class, "verify", "--data-dir=" + cached);
                fallBackToTheCompleteManifest(bucket, manifest);

                bucket.put(
                        Chunks.FOLDER
                                + manifest.segments()
                                        .lastEntry()
                                        .getValue()
                                        .chunks()
                                        .get(0L),
                        Chunks.compress(new byte[1]));
                assertThat(run(1, new RestoreMain(), "--config=" + file, "--to=" + directory.resolve("copy")))
                        .contains("is damaged");
                assertThat(DataSwap.content(directory.resolve("copy"))).isEmpty();
            }
            assertThat(run(1, new RestoreMain(), "--config=" + file, "--set=secret-key=wrong-secret"))
                    .contains("403")
                    .doesNotContain("wrong-secret");
        }
    }

    private void refuseADamagedSegment(Uploader uploader) throws IOException {
        final Path segment = directory.resolve("cold/node-0/0-0.recz");
        final byte[] intact = Files.readAllBytes(segment);
        final byte[] damaged = intact.clone();
        damaged[damaged.length / 2] ^= 1;
        Files.write(segment, damaged);
        assertThatThrownBy(uploader::upload).hasMessageContaining("0-0.recz").hasMessageContaining("damaged");
        Files.write(segment, intact);
    }

    private Manifest uploadRunningCell(OffsiteConfig config, Bucket bucket) throws IOException {
        final Uploader uploader = new Uploader(bucket, config.backupDir());
        try (Member member = new Member(NodeConfig.load(file, List.of()))) {
            await(() -> Files.exists(config.backupDir().resolve("cell-identity")));
            uploader.upload();
            CachedLog.fetch(config, directory.resolve("cache"));
            ageLog(member);
            refuseADamagedSegment(uploader);
            uploader.deleteCold(uploader.upload());
            assertThat(directory.resolve("cold/node-0")).isDirectoryNotContaining("glob:**.rec*");

            final Manifest manifest = uploader.upload();
            final Instant later = Instant.now().plus(Duration.ofDays(2));
            assertThat(bucket.list(Chunks.FOLDER, later))
                    .hasSizeGreaterThan(manifest.chunks().size());
            uploader.collectGarbage(manifest, later);
            assertThat(bucket.list(Chunks.FOLDER, later)).hasSameSizeAs(manifest.chunks());
            assertThat(run(1, new RestoreMain(), "--config=" + file)).contains("the members [0] are running");
            return manifest;
        }
    }

    private static void refuseToOverwrite(Bucket bucket, Path data, Manifest manifest) throws IOException {
        assertThatThrownBy(() -> manifest.write(bucket, null)).hasMessageContaining("412");
        final Path identity = data.resolve("cell-identity");
        Files.writeString(identity, "00000000000000ab");
        assertThatThrownBy(new Uploader(bucket, data)::upload).hasMessageContaining("Give each cell its own prefix");
        Files.writeString(identity, manifest.cellIdentity());

        try (RecordingLog raft = new RecordingLog(data.resolve("cluster").toFile(), false)) {
            final RecordingLog.Entry term = raft.findLastTerm();
            raft.appendTerm(term.recordingId, term.leadershipTermId + 1, manifest.position() + (1 << 30), 0);
        }
        assertThatThrownBy(new Uploader(bucket, data)::upload).hasMessageContaining("has not caught up");
        assertThat(Manifest.require(bucket)).isEqualTo(manifest);
    }

    /** Adds two hours of manifests, of which the last half hour's lack a chunk, as in a replica that lags. */
    private void fallBackToTheCompleteManifest(Bucket bucket, Manifest complete) throws IOException {
        final Instant start = Instant.parse("2026-01-05T10:00:00Z");
        final ManifestHistory history = new ManifestHistory(bucket);
        final String restore = "--to=" + directory.resolve("fallback");
        replaceLatest(bucket, withChunk(complete, start.plusSeconds(7_200), "not replicated"));
        assertThat(run(1, new RestoreMain(), "--config=" + file, restore)).contains("chunks of every manifest");

        for (int minute = 0; minute < 120; minute += 5) {
            final byte[] content = ("minute " + minute).getBytes(UTF_8);
            history.add(withChunk(complete, start.plusSeconds(60L * minute), Chunks.sha256(content)));
            if (minute < 90) {
                new Chunks(bucket).put(Chunks.sha256(content), content);
            }
        }
        assertThat(history.prune(start.plusSeconds(3_600)))
                .hasSize(complete.chunks().size() + 4 + 12);
        assertThat(bucket.list(ManifestHistory.FOLDER, Instant.MAX)).hasSize(4 + 12);
        assertThat(run(0, new RestoreMain(), "--config=" + file, restore))
                .contains(
                        "WARNING: chunks of the copy as of 2026-01-05T12:00:00Z",
                        "as of 2026-01-05T11:25:00Z",
                        "restored and verified");
        assertThat(directory.resolve("fallback/extra")).hasContent("minute 85");
        replaceLatest(bucket, complete);
    }

    private static void replaceLatest(Bucket bucket, Manifest manifest) throws IOException {
        manifest.write(bucket, Manifest.read(bucket).orElseThrow().tag());
    }

    private static Manifest withChunk(Manifest base, Instant time, String chunk) {
        final Map<String, Manifest.Entry> files = new HashMap<>(base.files());
        files.put("extra", new Manifest.Entry(0, 0, Map.of(0L, chunk), false));
        return new Manifest(
                base.format(),
                base.cellIdentity(),
                time.toString(),
                base.position(),
                base.logRecording(),
                base.logBegin(),
                base.segments(),
                files);
    }
}

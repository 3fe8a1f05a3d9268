package io.lockstep.offsite;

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
import io.lockstep.services.MinioServer;
import io.lockstep.services.Server;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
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
                node { log-term-length = 64K, segment-length = 64K, idle = sleep, retain { cold-dir = "%2$s/cold", days = 0, snapshots = 1 } }
                node.snapshots.log-bytes = 100K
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

    /** Writes to the log until retention has moved a segment to cold storage. */
    private void ageLog(Member member) throws IOException {
        try (OperatorDesk desk = new OperatorDesk(OperatorConfig.load(file, List.of()))) {
            final Commands commands = new Commands(desk, TIMEOUT_NS);
            while (member.state().position() < 104_000) {
                commands.checkpoint();
            }
            await(() -> member.logBegin() > 0);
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
                assertThat(cached.resolve("archive/" + manifest.logRecording() + "-0.rec"))
                        .exists();
                run(0, ArchiveMain.class, "verify", "--data-dir=" + cached);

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

    private Manifest uploadRunningCell(OffsiteConfig config, Bucket bucket) throws IOException {
        final Uploader uploader = new Uploader(bucket, config.backupDir());
        try (Member member = new Member(NodeConfig.load(file, List.of()))) {
            await(() -> Files.exists(config.backupDir().resolve("cell-identity")));
            uploader.upload();
            CachedLog.fetch(config, directory.resolve("cache"));
            ageLog(member);
            uploader.deleteCold(uploader.upload());
            assertThat(directory.resolve("cold/node-0")).isDirectoryNotContaining("glob:**.rec");

            final Manifest manifest = uploader.upload();
            final Instant later = Instant.now().plusSeconds(60);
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
}

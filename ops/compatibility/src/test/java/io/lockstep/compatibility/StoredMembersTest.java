package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.TermsChecksum;
import io.lockstep.clusternode.repair.StartCheck;
import io.lockstep.clusternode.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that only a member's start reads. A member ignores them if it cannot parse them, so the tests damage what they protect. */
@Tag("slow")
final class StoredMembersTest {
    private static final List<String> METADATA = List.of(
            "archive/archive.catalog",
            "cluster/recording.log",
            "cluster/node-state.dat",
            "cluster/last-vote",
            "cell-identity");

    @TempDir
    private Path directory;

    @Test
    void shouldRepairMetadataFromTheCopyOfACleanStop() throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file("67b43260/stopped-member.tar.xz"), directory);
        final Path member = directory.resolve("node-0");
        final Map<Path, byte[]> originals = new HashMap<>();
        for (final String name : METADATA) {
            originals.put(member.resolve(name), Files.readAllBytes(member.resolve(name)));
            Files.writeString(member.resolve(name), "damaged");
        }

        checkAsAtStart("67b43260/deployment/lockstep.conf", 0);

        originals.forEach((file, content) -> assertThat(file).hasBinaryContent(content));
        assertThat(member.resolve("archive/metadata.zip.partial")).doesNotExist();
        StoredCellsTest.assertReplay(directory, StoredFolder.file("67b43260/stopped-member-verify.json"));
    }

    @Test
    void shouldVerifyTermsAgainstTheirStoredChecksum() throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file("67b43260/three-members.tar.xz"), directory);
        for (int id = 0; id < 3; id++) {
            checkAsAtStart("67b43260/files/three-members.conf", id);
        }
        StoredCellsTest.assertReplay(directory, StoredFolder.file("67b43260/three-members-verify.json"));

        final Path cluster = directory.resolve("node-0/cluster");
        Files.write(cluster.resolve("recording.log"), new byte[0]);
        assertThatThrownBy(new TermsChecksum(cluster.toFile())::verify)
                .isInstanceOf(DamagedDataException.class)
                .hasMessageContaining("checksum-of-terms");
    }

    private void checkAsAtStart(String deploymentFile, int id) throws IOException {
        final NodeConfig config = NodeConfig.load(StoredFolder.file(deploymentFile), List.of("id=" + id));
        try (DataDirectory data = new DataDirectory(directory.resolve("node-" + id))) {
            new StartCheck(config, data).run(() -> false);
        }
    }
}

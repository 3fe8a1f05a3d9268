package io.lockstep.edge.desk;

import io.lockstep.codecs.Principals;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.MemberFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Keeps bot packages on the members, so that they survive the loss of an edge or of a minority of the members. */
public final class MemberPackages {
    private MemberPackages() {}

    /**
     * @return why some members did not store it
     * @throws IOException unless a majority did
     */
    public static List<String> store(ClusterAddress cluster, Principals.Principal principal, byte[] zip)
            throws IOException {
        final List<String> failures = new ArrayList<>();
        for (int id = 0; id < cluster.members().size(); id++) {
            try {
                MemberFiles.send(cluster.status(id), MemberFiles.BOT_PACKAGES, cluster.cellIdentity(), principal, zip);
            } catch (IOException e) {
                failures.add("member " + id + ": " + e.getMessage());
            }
        }
        if (2 * failures.size() >= cluster.members().size()) {
            throw new IOException("a majority of the members must store the package: " + String.join("; ", failures));
        }
        return failures;
    }

    /** @throws IOException if no member has an intact copy */
    public static byte[] load(ClusterAddress cluster, Principals.Principal principal, String digest)
            throws IOException {
        final List<String> failures = new ArrayList<>();
        for (int id = 0; id < cluster.members().size(); id++) {
            try {
                final byte[] zip = MemberFiles.send(
                        cluster.status(id),
                        MemberFiles.BOT_DOWNLOADS,
                        cluster.cellIdentity(),
                        principal,
                        digest.getBytes(StandardCharsets.UTF_8));
                if (MemberFiles.digest(zip).equals(digest)) {
                    return zip;
                }
                failures.add("member " + id + ": its copy is damaged");
            } catch (IOException e) {
                failures.add("member " + id + ": " + e.getMessage());
            }
        }
        throw new IOException("no member returned the package: " + String.join("; ", failures));
    }
}

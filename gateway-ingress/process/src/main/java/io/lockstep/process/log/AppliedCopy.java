package io.lockstep.process.log;

import io.lockstep.codecs.Principals;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The members' copy of the deployment file of the last {@code apply}. It can contain secrets, so it is kept like a {@link UsersCopy}, outside
 * the log and its backups.
 *
 * @param machine where it was applied
 * @param checksum of the sections that {@code apply} reads
 * @param files the text of the deployment file and its includes, by relative path; empty in a response to an operator
 */
public record AppliedCopy(String machine, String checksum, Map<String, String> files) {
    public static final String FILE_NAME = "applied-deployment";

    public static Optional<AppliedCopy> in(UsersCopy stored) {
        return stored.text().isEmpty() ? Optional.empty() : StatusJson.read(stored.text(), AppliedCopy.class);
    }

    public UsersCopy withVersion(long version) {
        return new UsersCopy(version, StatusJson.write(this));
    }

    /** {@link UsersCopy#NONE} if no member that responds has one. */
    public static UsersCopy latest(ClusterAddress cluster, Principals.Principal principal) {
        return exchange(cluster, principal, UsersCopy.NONE).stream()
                .max(Comparator.comparingLong(UsersCopy::version))
                .orElse(UsersCopy.NONE);
    }

    /** Offers a copy to each member, and returns the copies that they have afterwards. */
    public static List<UsersCopy> exchange(ClusterAddress cluster, Principals.Principal principal, UsersCopy offer) {
        final List<UsersCopy> copies = new ArrayList<>();
        for (final int id : StatusPages.ask(cluster).keySet()) {
            try {
                copies.add(UsersCopy.decode(MemberFiles.send(
                        cluster.status(id), MemberFiles.APPLIED, cluster.cellIdentity(), principal, offer.encode())));
            } catch (IOException _) {
                // it runs an older release, or has stopped; it fetches the copy at its next start
            }
        }
        return copies;
    }

    /** Omits the files. */
    @Override
    public String toString() {
        return "deployment applied on " + machine;
    }
}

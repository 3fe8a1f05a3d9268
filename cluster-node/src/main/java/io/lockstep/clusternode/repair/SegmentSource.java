package io.lockstep.clusternode.repair;

import io.lockstep.clusternode.access.FileEndpoint;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.process.log.MemberFiles;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves {@link MemberFiles#SEGMENTS}: ranges of the fsynced log and of snapshots. The receiver verifies them. */
public final class SegmentSource implements FileEndpoint.Action {
    static final int MAX_LENGTH = 2 << 20;

    private static final Pattern REQUEST = Pattern.compile("(\\S{1,100}) ([0-9]{1,18}) ([1-9][0-9]{0,6})");

    private final DataDirectory data;

    SegmentSource(DataDirectory data) {
        this.data = data;
    }

    /** It announces no cell identity, which a member that cannot start does not have. The receiver compares the logs instead. */
    public static FileEndpoint endpoint(DataDirectory data, Supplier<Principals> principals) {
        return new FileEndpoint(MemberFiles.SEGMENTS, new SegmentSource(data), principals, () -> CellIdentity.NONE);
    }

    /** The response is shorter than requested if the segment ends first. */
    @Override
    public byte[] apply(byte[] body, Principals.Principal principal, String sender) throws IOException {
        if (principal.role() != Role.MEMBER) {
            throw new IOException(
                    "only members may fetch segments, but " + principal.name() + " has the role " + principal.role());
        }
        final Matcher request = REQUEST.matcher(MemberFiles.text(body));
        if (!request.matches()) {
            throw new IOException("a request must name a recording, a position and a length");
        }
        final long position = Long.parseLong(request.group(2));
        final int length = Math.min(MAX_LENGTH, Integer.parseInt(request.group(3)));
        for (final Segment segment :
                new Inventory(data).all(data.forcedLog().read().position())) {
            final long offset = position - segment.base();
            if (segment.content().equals(request.group(1)) && offset >= 0 && offset < segment.end()) {
                return segment.read((int) offset, (int) Math.min(length, segment.end() - offset));
            }
        }
        throw new IOException("it does not have this segment");
    }
}

package io.lockstep.clusternode.peers;

import io.lockstep.codecs.CellIdentity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member reports about itself to its peers, in one datagram with one field on each line. Later versions may append lines.
 *
 * @param hasLog whether its data directory holds a log
 * @param membersSeen bit N is set if member N has had this cell's log
 * @param secrets a fingerprint of each line of its principals file
 * @param snapshotPosition log position of its latest complete snapshot; 0 if it has none, or does not report it
 * @param incarnations by member; empty if it does not report them
 */
public record Profile(
        int id,
        long cellIdentity,
        boolean hasLog,
        long membersSeen,
        String durability,
        List<String> members,
        List<String> secrets,
        long snapshotPosition,
        List<Long> incarnations) {
    private static final String HEADER = "lockstep-profile";
    private static final int LINES = 8;

    boolean hasSeen(int memberId) {
        return (membersSeen & 1L << memberId) != 0;
    }

    boolean isOfAnotherCellThan(Profile other) {
        return cellIdentity != CellIdentity.NONE
                && other.cellIdentity != CellIdentity.NONE
                && cellIdentity != other.cellIdentity;
    }

    byte[] encode() {
        return String.join(
                        "\n",
                        HEADER,
                        Integer.toString(id),
                        CellIdentity.format(cellIdentity),
                        Boolean.toString(hasLog),
                        Long.toString(membersSeen),
                        durability,
                        String.join(" ", members),
                        String.join(" ", secrets),
                        Long.toString(snapshotPosition),
                        Incarnations.format(incarnations))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Null if the datagram is not a profile. */
    static @Nullable Profile decode(byte[] datagram) {
        final String[] lines = new String(datagram, StandardCharsets.UTF_8).split("\n", -1);
        if (lines.length < LINES || !lines[0].equals(HEADER)) {
            return null;
        }
        try {
            return new Profile(
                    Integer.parseInt(lines[1]),
                    CellIdentity.parse(lines[2]),
                    Boolean.parseBoolean(lines[3]),
                    Long.parseLong(lines[4]),
                    lines[5],
                    List.of(lines[6].split(" ", -1)),
                    List.of(lines[7].split(" ", -1)),
                    lines.length > LINES ? Long.parseLong(lines[LINES]) : 0,
                    Incarnations.parse(lines.length > LINES + 1 ? lines[LINES + 1] : ""));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}

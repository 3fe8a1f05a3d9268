package io.lockstep.clusternode.peers;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A member's profile compared with those of the peers that responded.
 *
 * @param peers by their position in this member's list
 */
public record Comparison(Profile own, Principals principals, Map<Integer, Profile> peers) {
    /**
     * The reason why this member must stop, if there is one.
     *
     * @param isJoined whether it leads or follows; then only a majority of its peers can stop it, unless it was replaced
     */
    public Optional<String> refusal(boolean isJoined) {
        final List<Profile> foreign =
                peers.values().stream().filter(own::isOfAnotherCellThan).toList();
        if (foreign.size() >= (isJoined ? majority() : 1)) {
            return Optional.of(
                    name(foreign.getFirst().id()) + " belongs to another cell ("
                            + CellIdentity.format(foreign.getFirst().cellIdentity()) + ") than this member ("
                            + CellIdentity.format(own.cellIdentity())
                            + "). Members that start on empty data directories create a new"
                            + " cell: check that every volume is mounted, and the setting members. This member's data is unchanged");
        }
        for (Profile peer : peers.values()) {
            if (!isJoined && provesLostLog(peer)) {
                return Optional.of(emptyDirectory(own.id(), name(peer.id()) + " has the cell's log"));
            }
            final Optional<String> replaced = Incarnations.refusal(own.id(), own.incarnations(), peer);
            if (own.hasLog() && Incarnations.isSameCell(own, peer) && replaced.isPresent()) {
                return replaced;
            }
        }
        if (peers.values().stream()
                        .filter(peer -> Collections.disjoint(peer.secrets(), own.secrets()))
                        .count()
                >= majority()) {
            return Optional.of("this member's principals file has no secret in common with that of the other members."
                    + " Copy the file from one of them");
        }
        return Optional.empty();
    }

    /** Whether this member has had the cell's log, and now has none. */
    boolean hasLostItsLog() {
        return peers.values().stream().anyMatch(peer -> provesLostLog(peer) && !own.isOfAnotherCellThan(peer));
    }

    private boolean provesLostLog(Profile peer) {
        return !own.hasLog() && peer.hasLog() && peer.hasSeen(own.id());
    }

    /** Log position of the latest snapshot that a peer of this cell has completed; 0 if there is none. */
    long latestSnapshot() {
        return peers.values().stream()
                .filter(peer -> !own.isOfAnotherCellThan(peer))
                .mapToLong(Profile::snapshotPosition)
                .max()
                .orElse(0);
    }

    /** The addresses of the peers that did not respond. */
    List<String> silent() {
        return IntStream.range(0, own.members().size())
                .filter(id -> id != own.id() && !peers.containsKey(id))
                .mapToObj(own.members()::get)
                .toList();
    }

    /** @param evidence how it is known that the cell exists */
    public static String emptyDirectory(int memberId, String evidence) {
        return "the data directory is empty, but " + evidence
                + ". An empty member must not vote. Mount its volume, or, if"
                + " the data is lost, run lockstep replace --id " + memberId;
    }

    /** Settings that should be equal and are not. They may differ during a rolling change. */
    public List<String> differences() {
        final List<String> found = new ArrayList<>();
        peers.forEach((position, peer) -> {
            final String name = name(position);
            if (own.isOfAnotherCellThan(peer)) {
                found.add(name + " belongs to another cell (" + CellIdentity.format(peer.cellIdentity()) + ")");
            }
            if (!peer.members().equals(own.members())) {
                found.add(name + " has members = " + peer.members() + ", but this member has " + own.members());
            }
            if (!peer.durability().equals(own.durability())) {
                found.add(
                        name + " has durability = " + peer.durability() + ", but this member has " + own.durability());
            }
            final List<String> names = principals.all().stream()
                    .filter(principal -> !peer.secrets().contains(principal.fingerprint()))
                    .map(Principals.Principal::name)
                    .distinct()
                    .toList();
            if (!names.isEmpty()) {
                found.add("the principals file of " + name + " lacks this member's secrets for " + names);
            } else if (!own.secrets().containsAll(peer.secrets())) {
                found.add("the principals file of " + name + " has secrets that this member's lacks");
            }
        });
        return found;
    }

    /** Whether a majority of members accept a secret that this one lacks. A process with that secret could not connect to it. */
    boolean lacksSecret() {
        return peers.values().stream()
                .flatMap(peer -> peer.secrets().stream().distinct())
                .filter(secret -> !own.secrets().contains(secret))
                .collect(Collectors.groupingBy(secret -> secret, Collectors.counting()))
                .values()
                .stream()
                .anyMatch(count -> count >= majority());
    }

    /** The most likely reason why this member has not joined the cluster. */
    public String likelyCause() {
        if (!differences().isEmpty()) {
            return String.join("; ", differences());
        }
        if (peers.size() + 1 < majority()) {
            return "no majority is reachable: " + silent()
                    + " do not respond. Start them, or check the setting members and" + " that the firewall allows UDP";
        }
        return "a majority responds and has the same settings, so this member is probably replaying or fetching the log. If"
                + " commitPosition in its /status does not grow, see ops/runbooks/damaged-log.md";
    }

    /** A peer of another cell can have any id. */
    private String name(int id) {
        return "member " + id
                + (id >= 0 && id < own.members().size() ? " (" + own.members().get(id) + ")" : "");
    }

    private int majority() {
        return own.members().size() / 2 + 1;
    }
}

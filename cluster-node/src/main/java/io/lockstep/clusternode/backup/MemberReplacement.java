package io.lockstep.clusternode.backup;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.access.Attachments;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.aeron.VoteFile;
import io.lockstep.clusternode.peers.Incarnations;
import io.lockstep.clusternode.peers.PeerStatusClient;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.DataSwap;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.clusternode.storage.LogFingerprint;
import io.lockstep.codecs.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a member's data with a copy from another member, a backup or the network. The member loses its acknowledgements and
 * votes, which is safe only while all other members form a healthy cluster. Its own data is untouched until both that and the
 * copy are verified.
 */
public final class MemberReplacement {
    /** A disk that keeps losing data needs an operator, and the old data of each replacement takes space. */
    private static final int MAX_AUTOMATIC = 3;

    private final NodeConfig config;
    private final PeerStatusClient others;
    private final Duration timeout;
    private final Consumer<String> progress;

    /** @param timeout how long to wait for the other members to be healthy */
    public MemberReplacement(NodeConfig config, Duration timeout, Consumer<String> progress) {
        this.config = config;
        this.timeout = timeout;
        this.progress = progress;
        others = new PeerStatusClient(config);
    }

    /**
     * Does it all.
     *
     * @param from a member's directory, or a copy of one; null is the leader's if that is beside this member's, else the network
     * @param mustFetch over the network, whatever is beside
     * @throws IOException with why not, and what to do
     */
    public void carryOut(@Nullable Path from, boolean mustFetch) throws IOException {
        if (config.members().count() == 1) {
            throw new IOException("this cell has only one member, so there is no other copy of its log: start it with a"
                    + " backup as its data-dir");
        }
        try (DataDirectory data = new DataDirectory(config.dataDir());
                DataSwap exchange = new DataSwap(config.dataDir())) {
            progress.accept("checking the other members …");
            final PeerStatusClient.Status first = others.awaitWell(timeout);
            progress.accept("the other members have the committed log; " + others.name(first.id()) + " leads");
            final Path directory = from == null && !mustFetch ? besideThis(first.id()) : from;
            final String source = directory == null ? "the copy over the network" : directory.toString();
            progress.accept((directory == null ? "taking" : "copying") + " and checking " + source + " …");
            final Recording log = copy(source, directory, exchange.next(), first);
            final PeerStatusClient.Status leader = others.awaitWell(timeout); // a long log takes minutes
            mustFit(source, LogFingerprint.nearEnd(log), leader);
            noSecondVote(exchange.next(), newestVote(data, leader.term()));
            exchange.carryOut().ifPresent(kept -> progress.accept("the member's previous data is kept in " + kept));
            data.checkWhole();
        }
    }

    /**
     * Replaces a member that has refused its data, if the settings allow it.
     *
     * @throws IOException with the damage, and the reason why the member is not replaced
     */
    public void afterDamage(DamagedDataException damage) throws IOException {
        if (config.members().count() == 1 || !config.upkeep().repair().replaces()) {
            throw damage;
        }
        try {
            if (DataSwap.keptIn(config.dataDir()) >= MAX_AUTOMATIC) {
                throw new IOException("it has the old data of " + MAX_AUTOMATIC
                        + " replacements. Check the disk, and run lockstep replace --id " + config.id());
            }
            progress.accept(damage.getMessage() + ". Replacing this member's data");
            carryOut(null, true);
        } catch (IOException e) {
            throw new IOException(
                    damage.getMessage() + ". The member is not replaced automatically: " + e.getMessage(), e);
        }
    }

    private @Nullable Path besideThis(int id) {
        final Path beside = config.dataDir().resolveSibling("node-" + id);
        return Files.isDirectory(beside) ? beside : null;
    }

    /** @param directory null is the network */
    private Recording copy(String source, @Nullable Path directory, Path to, PeerStatusClient.Status leader)
            throws IOException {
        try {
            if (directory == null) {
                FetchedCopy.make(config, to, leader, timeout, progress);
            } else {
                MemberCopy.make(directory, to);
            }
            Attachments.fetch(config, config.principal(), to, progress);
            new LogEndMarkers(to).clear();
            Incarnations.markAsCopy(to);
            return CopyVerifier.check(to);
        } catch (IOException e) {
            throw new IOException(source + " cannot be used: " + FileErrors.text(e), e);
        } catch (RuntimeException e) { // so Aeron refuses the file
            throw new IOException(source + " cannot be used: its list of terms is damaged: " + e.getMessage(), e);
        }
    }

    private void mustFit(String source, LogFingerprint ofCopy, PeerStatusClient.Status leader) throws IOException {
        if (ofCopy.position() < leader.logBegin()) {
            throw new IOException(source + " is too old or belongs to another cell: it ends before position "
                    + leader.logBegin() + ", where the leader's log begins. Make a new copy");
        }
        final LogFingerprint ofLeader = others.sample(leader.id(), ofCopy.position());
        if (ofLeader == null) {
            progress.accept("cannot check that the copy belongs to this cell: the leader's build is too old");
        } else if (!ofLeader.equals(ofCopy)) {
            throw new IOException(source
                    + " belongs to another cell, or ends with uncommitted entries: its log differs from the"
                    + " leader's at position "
                    + ofCopy.position() + ". Take a copy of " + others.name(leader.id()));
        }
    }

    /** The old data can have a vote in an election without a winner. */
    private static long newestVote(DataDirectory old, long leaderTerm) {
        return VoteFile.readAll(old.cluster()).values().stream()
                .filter(vote -> VoteFile.isPossible(vote, leaderTerm))
                .reduce(leaderTerm, Math::max);
    }

    /** The member may have voted in any term up to now. */
    private static void noSecondVote(Path copy, long term) throws IOException {
        final VoteFile votes = new VoteFile(copy.resolve("cluster").toFile());
        votes.write(Math.max(votes.read(), term));
    }
}

package io.lockstep.edge.desk;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.commands.input.LogInput;
import io.lockstep.commands.session.CommandSender;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.LogReaders;
import io.lockstep.process.secrets.PrincipalsSource;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One session for each operator, so that the log records who sent a command, as four-eyes approval requires. */
public final class ClusterDesk implements Desk {
    private final ClusterAddress cluster;
    private final String aeronDirectory;
    private final CellHistory history;
    private final Replica replica;
    private final Principals principals;

    /** Sorted, so that an operator keeps the same source id across restarts, and a repeated command is recognised. */
    private final List<String> names;

    private final Map<String, OperatorQueue> desks = new HashMap<>();
    private Runnable wakeDriver = () -> {};

    /**
     * Opens nothing yet.
     *
     * @param principals the principals file, whose operators can send commands
     * @throws IOException if it cannot be read, or has too many operators
     */
    public ClusterDesk(
            ClusterAddress cluster,
            String aeronDirectory,
            CellHistory history,
            Replica replica,
            PrincipalsSource principals)
            throws IOException {
        this.cluster = cluster;
        this.aeronDirectory = aeronDirectory;
        this.history = history;
        this.replica = replica;
        this.principals = principals.read();
        names = this.principals.all().stream()
                .filter(principal -> principal.role() == Role.OPERATOR)
                .map(Principals.Principal::name)
                .distinct()
                .sorted()
                .toList();
        if (names.size() > CellHistory.SOURCES) {
            throw new IOException(principals + " has " + names.size() + " operators, but an edge supports at most "
                    + CellHistory.SOURCES + ": give the edge a separate file with fewer");
        }
    }

    /** See {@link CommandSender#waking}. */
    public ClusterDesk waking(Runnable wake) {
        wakeDriver = wake;
        return this;
    }

    @Override
    public List<String> principals() {
        return names;
    }

    @Override
    public synchronized void submit(String principal, long writerId, LogInput input, boolean isUrgent) {
        desks.computeIfAbsent(principal, this::open).add(writerId, input, isUrgent);
    }

    @Override
    public List<String> storePackage(String principal, byte[] zip) throws IOException {
        return MemberPackages.store(cluster, principals.require(principal), zip);
    }

    @Override
    public byte[] loadPackage(String digest) throws IOException {
        if (names.isEmpty()) {
            throw new IOException("the edge needs an operator in its principals file to download packages");
        }
        return MemberPackages.load(cluster, principals.require(names.getFirst()), digest);
    }

    private OperatorQueue open(String principal) {
        final int source = history.firstSource() + names.indexOf(principal);
        try {
            final CommandSender sender = new CommandSender(
                            cluster, principals.require(principal), aeronDirectory, source)
                    .waking(wakeDriver);
            return new OperatorQueue(principal, sender, source, history.outcomes(), replica);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "a principal that the edge uses is no longer in the principals file: restore it, or"
                            + " restart the edge",
                    e);
        }
    }

    @Override
    public synchronized void close() {
        desks.values().forEach(OperatorQueue::close);
    }

    @Override
    public List<String> readersBelow(int level) {
        return LogReaders.below(cluster, level);
    }
}

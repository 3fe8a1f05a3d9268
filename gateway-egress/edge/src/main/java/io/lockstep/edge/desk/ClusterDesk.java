package io.lockstep.edge.desk;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.log.ClusterAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A desk for each person who may command: the log knows who said what, and asks for two of them where one is not enough. */
public final class ClusterDesk implements Desk {
    private final ClusterAddress cluster;
    private final String aeronDirectory;
    private final CellHistory history;
    private final Replica replica;
    private final Principals principals;

    /** In one order: a person keeps the number of a writer, so that a command said again is known as such. */
    private final List<String> names;

    private final Map<String, PersonDesk> desks = new HashMap<>();

    /**
     * Opens nothing yet.
     *
     * @param replica that tells the history
     * @param principals the file with all who may speak to the cluster: its operators can command
     * @throws IOException where it cannot be used
     */
    public ClusterDesk(
            ClusterAddress cluster, String aeronDirectory, CellHistory history, Replica replica, Path principals)
            throws IOException {
        this.cluster = cluster;
        this.aeronDirectory = aeronDirectory;
        this.history = history;
        this.replica = replica;
        this.principals = Principals.read(principals);
        names = Files.readAllLines(principals).stream()
                .map(line -> line.strip().split("\\s+"))
                .filter(words -> words.length > 1 && words[1].equals(Role.OPERATOR.name()))
                .map(words -> words[0])
                .sorted()
                .toList();
        if (names.size() > CellHistory.SOURCES) {
            throw new IOException(principals + " has " + names.size() + " operators, but an edge supports at most "
                    + CellHistory.SOURCES + ": give the edge a separate file with fewer");
        }
    }

    @Override
    public List<String> principals() {
        return names;
    }

    @Override
    public synchronized void say(String principal, long writerId, Command command) {
        desks.computeIfAbsent(principal, this::open).say(writerId, command);
    }

    private PersonDesk open(String principal) {
        final int source = history.firstSource() + names.indexOf(principal);
        try {
            return new PersonDesk(
                    cluster, principals.require(principal), aeronDirectory, source, history.outcomes(), replica);
        } catch (IOException e) {
            throw new IllegalStateException("it was there before", e);
        }
    }

    @Override
    public synchronized void close() {
        desks.values().forEach(PersonDesk::close);
    }
}

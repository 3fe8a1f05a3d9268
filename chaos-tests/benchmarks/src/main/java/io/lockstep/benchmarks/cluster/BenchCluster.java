package io.lockstep.benchmarks.cluster;

import io.lockstep.cell.CellProcess;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.CoreClassPath;
import io.lockstep.cell.DeploymentWriter;
import io.lockstep.cell.Place;
import io.lockstep.cell.ProcessGroup;
import io.lockstep.codecs.FreePorts;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.ClusterAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Members of a cluster, each a process with the flags and the heap of {@code ./lockstep node}, and nothing else. */
public final class BenchCluster implements AutoCloseable {
    private final Deployment deployment;
    private final ProcessGroup group;
    private final List<CellProcess> members = new ArrayList<>();
    private final List<CellProcess> stopped = new ArrayList<>();

    /** Members that only echo get the same AOT cache as ours, for a fair comparison. */
    private record BenchPlace(Path logs, int basePort, String memberClass) implements Place {
        @Override
        public CellProcess process(String name, String mainClass, String heap, List<String> arguments) {
            final List<String> options = CoreClassPath.CURRENT.withAotCache(ChildProcess.jvmArguments(heap));
            return new ChildProcess(name, logs, ChildProcess.command(options, memberClass, arguments));
        }
    }

    /**
     * Starts the members; a client waits until they answer.
     *
     * @param directory new or empty
     * @param mainClass of a member: takes the settings of {@code ./lockstep node}
     * @param settings of every member besides
     */
    public BenchCluster(Path directory, int size, String mainClass, List<String> settings) throws IOException {
        final Place place = new BenchPlace(directory, FreePorts.findForCells(1), mainClass);
        deployment = new DeploymentWriter(directory, place, size)
                .set("node", settings)
                .write();
        group = new ProcessGroup(place);
        for (DeployedProcess member : deployment.processes()) {
            members.add(group.add(deployment, member));
            members.getLast().start();
        }
    }

    public Path principals() {
        return deployment.dataDir().resolve("principals");
    }

    public ClusterAddress address() {
        return new ClusterAddress(deployment.addresses(ProcessKind.MEMBER), Place.LOOPBACK);
    }

    /** {@link #requireAlive} ignores the member until it is restarted. */
    void stopMember(int id) {
        stopped.add(members.get(id));
        members.get(id).stop();
    }

    void restartMember(int id) throws IOException {
        members.get(id).start();
        stopped.remove(members.get(id));
    }

    /** @throws IOException where a member has ended, with where to look */
    public void requireAlive() throws IOException {
        for (CellProcess member : members) {
            if (!member.isAlive() && !stopped.contains(member)) {
                throw new IOException("a member exited: see " + member.log());
            }
        }
    }

    @Override
    public void close() {
        group.close();
    }
}

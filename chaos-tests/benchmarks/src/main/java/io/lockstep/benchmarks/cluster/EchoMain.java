package io.lockstep.benchmarks.cluster;

import io.lockstep.clusternode.Node;
import io.lockstep.clusternode.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.ShutdownSignalBarrier;

/** A member that is ours in all but the service: same driver, archive, consensus module, log fsync and settings. */
final class EchoMain {
    private EchoMain() {}

    /** Arguments as those of {@code ./lockstep node}: {@code --config FILE --id N}. */
    public static void main(String[] args) throws IOException {
        final NodeConfig config = NodeConfig.load(Path.of(args[1]), List.of("id=" + args[3]));
        try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier();
                Node node = new Node(config, new EchoService(), barrier::signalAll)) {
            System.out.println("echoing, in " + node.clusterDirectory());
            barrier.await();
        }
    }
}

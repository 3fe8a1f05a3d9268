package io.lockstep.clusternode.monitoring;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.statemachine.engine.EngineState;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Copies the deployment's bots out of the engine's state on request, because only the engine's thread may read it. */
public final class BotSampler {
    private static final DeployedBots UNKNOWN = new DeployedBots("", false, 0, List.of());

    private final Queue<CompletableFuture<DeployedBots>> requests = new ConcurrentLinkedQueue<>();

    /** On the engine's thread, between two inputs. */
    public void serve(EngineState state, long cellIdentity, boolean isCurrent) {
        for (var request = requests.poll(); request != null; request = requests.poll()) {
            request.complete(new DeployedBots(
                    CellIdentity.format(cellIdentity),
                    isCurrent,
                    state.clock().nowNs(),
                    IntStream.range(0, state.deployments().size())
                            .mapToObj(state.deployments()::get)
                            .filter(each -> each.runner().equals(DeployedBots.ALL_RUNNERS))
                            .map(each -> new DeployedBots.Bot(
                                    each.name(),
                                    each.current(),
                                    Objects.requireNonNull(each.version(each.current()))
                                            .digest(),
                                    each.isStarted()))
                            .toList()));
        }
    }

    /** The result is not current if the engine is busy. */
    public DeployedBots sample() {
        final CompletableFuture<DeployedBots> request = new CompletableFuture<>();
        requests.add(request);
        final DeployedBots bots =
                request.completeOnTimeout(UNKNOWN, 500, TimeUnit.MILLISECONDS).join();
        requests.removeIf(CompletableFuture::isDone);
        return bots;
    }
}

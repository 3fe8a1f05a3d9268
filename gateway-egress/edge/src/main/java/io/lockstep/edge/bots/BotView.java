package io.lockstep.edge.bots;

import io.lockstep.edge.bots.BotInfo.State;
import io.lockstep.edge.model.Json;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.deployment.Deployment;
import io.lockstep.statemachine.engine.deployment.DeploymentDesk;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Combines the deployments in the engine's state with the runners' reports. */
public final class BotView {
    private BotView() {}

    private static Stream<Deployment> deployments(EngineState state) {
        return IntStream.range(0, state.deployments().size())
                .mapToObj(state.deployments()::get)
                .sorted(Comparator.comparing(Deployment::name));
    }

    public static List<String> names(EngineState state) {
        return deployments(state).map(Deployment::name).toList();
    }

    public static List<BotInfo> bots(EngineState state, Runners runners, ListedRunners listed) {
        return deployments(state).map(each -> bot(state, each, runners, listed)).toList();
    }

    public static List<RunnerInfo> runners(EngineState state, Runners runners) {
        return runners.addresses().entrySet().stream()
                .map(each -> new RunnerInfo(
                        each.getKey(),
                        each.getValue(),
                        assignments(state, each.getKey()).size()))
                .toList();
    }

    public static List<RunnerInfo> allRunners(EngineState state, Runners named, ListedRunners listed) {
        final List<RunnerInfo> all = new ArrayList<>(runners(state, named));
        listed.addresses()
                .forEach((name, address) -> all.add(new RunnerInfo(
                        name,
                        address,
                        assignments(state, DeployedBots.ALL_RUNNERS).size())));
        return all;
    }

    public static List<Assignments.Bot> assignments(EngineState state, String runner) {
        return deployments(state)
                .filter(each -> each.isStarted() && each.runner().equals(runner))
                .map(each -> new Assignments.Bot(
                        each.name(),
                        each.current(),
                        Objects.requireNonNull(each.version(each.current())).digest()))
                .toList();
    }

    private static BotInfo bot(EngineState state, Deployment deployment, Runners runners, ListedRunners listed) {
        final RunnerReport.Bot reported = deployment.runner().equals(DeployedBots.ALL_RUNNERS)
                ? listed.status(deployment.name(), deployment.current())
                : runners.status(deployment.runner(), deployment.name());
        final StrategySlot slot = DeploymentDesk.strategyOf(state, deployment.name());
        final BotStrategy strategy = slot == null ? null : BotStrategy.of(slot);
        return new BotInfo(
                deployment.name(),
                deployment.isStarted(),
                deployment.current(),
                deployment.runner().isEmpty() ? null : deployment.runner(),
                state(deployment, reported, strategy != null && strategy.lease().isOnline(), listed),
                reported == null ? null : reported.version(),
                reported == null ? 0 : reported.restarts(),
                reported == null ? null : reported.failure(),
                slot == null ? null : slot.state(),
                IntStream.range(0, deployment.versionCount())
                        .mapToObj(deployment::versionAt)
                        .map(each -> new BotInfo.Version(
                                each.number(), each.digest(), Json.time(each.timeNs()), each.principal()))
                        .toList()
                        .reversed());
    }

    /** A report can be a second older than the desired state, so it counts only if it is about the current version. */
    private static State state(
            Deployment deployment, RunnerReport.@Nullable Bot reported, boolean isOnline, ListedRunners listed) {
        if (!deployment.isStarted()) {
            return reported == null || reported.version() == null ? State.STOPPED : State.STOPPING;
        } else if (reported == null && deployment.runner().equals(DeployedBots.ALL_RUNNERS)) {
            return isOnline ? State.RUNNING : listed.isEmpty() ? State.STARTING : State.NO_RUNNER;
        } else if (reported == null) {
            return State.NO_RUNNER;
        } else if (!Objects.equals(reported.version(), deployment.current())) {
            return State.STARTING;
        } else if (reported.state() == State.BACKOFF) {
            return State.BACKOFF;
        }
        return reported.state() == State.RUNNING && isOnline ? State.RUNNING : State.STARTING;
    }
}

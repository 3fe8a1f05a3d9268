package io.lockstep.statemachine.engine.deployment;

import io.lockstep.statemachine.engine.CommandInputs;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes to deployments. Stopping a bot also pauses its strategy, so it stops trading even if its runner is unreachable.
 * Names and digests are checked here, because runners use them in paths and command lines.
 */
public final class DeploymentDesk {
    private static final int DIGEST_LENGTH = 64;
    private static final String BOT_KIND = "bot:";

    private final EngineState state;
    private final CommandInputs commands;

    public DeploymentDesk(EngineState state, CommandInputs commands) {
        this.state = state;
        this.commands = commands;
    }

    /** Whether a bot or runner can have this name: lowercase letters, digits and hyphens, but no hyphen first. */
    public static boolean isName(String name) {
        return !name.isEmpty() && name.charAt(0) != '-' && hasOnly(name, "abcdefghijklmnopqrstuvwxyz0123456789-");
    }

    private static boolean hasOnly(String text, String characters) {
        for (int i = 0; i < text.length(); i++) {
            if (characters.indexOf(text.charAt(i)) < 0) {
                return false;
            }
        }
        return true;
    }

    /** The strategy that a bot of this name has registered; null if it has never run. */
    public static @Nullable StrategySlot strategyOf(EngineState state, String bot) {
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && slot.name().equals(bot) && slot.kind().startsWith(BOT_KIND)) {
                return slot;
            }
        }
        return null;
    }

    /** Each action reads only its own arguments: see BotDeploymentChanged in log.xml. */
    public RejectReason onChange(
            long sessionId, DeploymentAction action, String bot, String runner, int version, String digest) {
        final Deployment deployment = state.deployments().find(bot);
        if (deployment == null) {
            return action == DeploymentAction.PUSH ? push(sessionId, bot, digest) : RejectReason.UNKNOWN_STRATEGY;
        }
        return switch (action) {
            case PUSH -> push(sessionId, bot, digest);
            case START -> start(deployment, runner);
            case STOP -> stop(deployment);
            case SELECT -> select(deployment, version);
            case REMOVE -> remove(deployment);
        };
    }

    private RejectReason push(long sessionId, String bot, String digest) {
        if (!isName(bot) || digest.length() != DIGEST_LENGTH || !hasOnly(digest, "0123456789abcdef")) {
            return RejectReason.INVALID_VALUE;
        }
        final Deployment known = state.deployments().find(bot);
        final Deployment deployment = known == null ? state.deployments().add(bot) : known;
        if (deployment == null) {
            return RejectReason.CAPACITY;
        }
        final Deployment.Version current = deployment.version(deployment.current());
        if (current == null || !current.digest().equals(digest)) {
            final int number = current == null
                    ? 1
                    : deployment.versionAt(deployment.versionCount() - 1).number() + 1;
            deployment.add(new Deployment.Version(
                    number, digest, state.clock().nowNs(), state.sessions().person(sessionId)));
            deployment.set(number, deployment.runner(), deployment.isStarted());
        }
        return RejectReason.NONE;
    }

    private RejectReason start(Deployment deployment, String runner) {
        if (!isName(runner)) {
            return RejectReason.INVALID_VALUE;
        }
        deployment.set(deployment.current(), runner, true);
        command(deployment, StrategyState.PAUSED, StrategyAction.RESUME);
        command(deployment, StrategyState.STOPPED, StrategyAction.START);
        return RejectReason.NONE;
    }

    private RejectReason stop(Deployment deployment) {
        deployment.set(deployment.current(), deployment.runner(), false);
        command(deployment, StrategyState.RUNNING, StrategyAction.PAUSE);
        return RejectReason.NONE;
    }

    private void command(Deployment deployment, StrategyState from, StrategyAction action) {
        final StrategySlot slot = strategyOf(state, deployment.name());
        if (slot != null && slot.state() == from) {
            commands.onStrategyCommand(slot.strategyId(), action);
        }
    }

    private static RejectReason select(Deployment deployment, int version) {
        if (deployment.version(version) == null) {
            return RejectReason.INVALID_VALUE;
        }
        deployment.set(version, deployment.runner(), deployment.isStarted());
        return RejectReason.NONE;
    }

    private RejectReason remove(Deployment deployment) {
        if (deployment.isStarted()) {
            return RejectReason.WRONG_STATE;
        }
        state.deployments().remove(deployment.name());
        return RejectReason.NONE;
    }
}

package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.BotDeploymentChangedDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.deployment.DeploymentAction;
import io.lockstep.statemachine.engine.deployment.DeploymentDesk;
import org.agrona.DirectBuffer;

/** Decodes and prints the input that changes a bot's deployment. */
final class DeploymentMessages {
    static final int TEMPLATE_ID = BotDeploymentChangedDecoder.TEMPLATE_ID;

    private static final DeploymentAction[] ACTIONS = DeploymentAction.values();

    private final DeploymentDesk desk;
    private final BotDeploymentChangedDecoder changed = new BotDeploymentChangedDecoder();

    DeploymentMessages(DeploymentDesk desk) {
        this.desk = desk;
    }

    RejectReason dispatch(long sessionId, DirectBuffer buffer, int body, int blockLength, int version) {
        if (blockLength < BotDeploymentChangedDecoder.BLOCK_LENGTH) {
            return RejectReason.MALFORMED;
        }
        changed.wrap(buffer, body, blockLength, version);
        final DeploymentAction action = WireEnums.of(ACTIONS, changed.actionRaw());
        return action == null
                ? RejectReason.INVALID_VALUE
                : desk.onChange(
                        sessionId, action, changed.bot(), changed.runner(), changed.botVersion(), changed.digest());
    }

    static LogLine text(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        final var m = new BotDeploymentChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
        final String change = switch (m.action()) {
            case PUSH -> "push package " + m.digest();
            case START -> "start on runner " + m.runner();
            case STOP -> "stop";
            case SELECT -> "select version " + m.botVersion();
            case REMOVE -> "remove";
            default -> "unknown action " + m.actionRaw();
        };
        return LogLine.other("BotDeploymentChanged", "bot " + m.bot() + ": " + change);
    }
}

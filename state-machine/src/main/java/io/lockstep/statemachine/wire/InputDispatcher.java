package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.CheckpointRequestDecoder;
import io.lockstep.codecs.log.DiskReportDecoder;
import io.lockstep.codecs.log.InstrumentQueryDecoder;
import io.lockstep.codecs.log.LedgerQueryDecoder;
import io.lockstep.codecs.log.LogLossReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OriginDecoder;
import io.lockstep.codecs.log.PositionsQueryDecoder;
import io.lockstep.codecs.log.SourceHelloDecoder;
import io.lockstep.codecs.log.StateReportDecoder;
import io.lockstep.codecs.log.SubmitOrdersDecoder;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Inputs;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.risk.PendingChanges;
import io.lockstep.statemachine.engine.session.Refusals;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.session.Sessions;
import io.lockstep.statemachine.engine.session.Sources;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Turns messages of {@code log.xml} into calls of {@link Inputs}. Before it comes to that, a message must be whole, its
 * session must be allowed to say it, and it must be the next of its source; then it goes to the dispatcher of its family,
 * as {@link InputTable} lists it. Nothing that an outsider can send makes it throw.
 */
public final class InputDispatcher {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int LONG_MESSAGE = 1_024;
    private static final int NO_SOURCE = 65_535;
    private static final long NO_CHANGE = 0;

    /** While a member does not know a message, no member answers it otherwise than that one does. */
    private static final int DISKS_SINCE_LEVEL = Behaviour.FULL_DISKS.level();

    private static final int LEVEL_6 = 6;

    /** Told of what concerns the host and not the engine. */
    public interface HostInputs {
        void onStateReport(int memberId, long position, long hash, int newestLevel);

        void onCheckpointRequest();

        /** The end of the current input in the log. */
        long position();

        /** If so, it is rejected as malformed. It uses up its sequence number, so that its source does not repeat it. */
        boolean isMessageQuarantined();
    }

    private final Inputs inputs;
    private final HostInputs host;
    private final Sessions sessions;
    private final Sources sources;
    private final PendingChanges changes;
    private final Levels levels;
    private final SyntheticOrders orders;
    private final Outputs out;
    private final MarketDispatcher market;
    private final GatewayDispatcher gateways;
    private final ConfigurationDispatcher configuration;
    private final CommandDispatcher commands;
    private final LedgerDispatcher ledger;
    private final VenueDispatcher venues;
    private final ExternalDispatcher external;
    private final DeploymentMessages deployments;
    private final SignalMessages signals;
    private final RetirementMessages retirements;
    private final BotRights botRights;

    private final MessageBuffer message = new MessageBuffer(LONG_MESSAGE);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OriginDecoder origin = new OriginDecoder();
    private final SourceHelloDecoder sourceHello = new SourceHelloDecoder();
    private final StateReportDecoder stateReport = new StateReportDecoder();
    private final DiskReportDecoder diskReport = new DiskReportDecoder();

    public InputDispatcher(Inputs inputs, HostInputs host, EngineState state, Outputs out) {
        this.inputs = inputs;
        this.host = host;
        this.out = out;
        sessions = state.sessions();
        sources = state.sources();
        changes = state.changes();
        levels = state.levels();
        orders = state.orders();
        final Targets targets = new Targets(state);
        market = new MarketDispatcher(inputs.market());
        gateways = new GatewayDispatcher(inputs.gateways(), inputs.venues());
        venues = new VenueDispatcher(inputs.venues(), state, targets);
        configuration = new ConfigurationDispatcher(inputs.configuration(), targets);
        ledger = new LedgerDispatcher(inputs.ledger());
        external = new ExternalDispatcher(inputs);
        signals = new SignalMessages(inputs.hooks(), targets);
        retirements = new RetirementMessages(inputs.retirements(), levels, targets);
        botRights = new BotRights(state);
        deployments = new DeploymentMessages(inputs.deployments());
        commands = new CommandDispatcher(inputs.commands(), targets);
    }

    /** One message from the log. */
    public void dispatch(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (length < HEADER) {
            reject(sessionId, NO_SOURCE, 0, RejectReason.MALFORMED);
            return;
        }
        message.take(buffer, offset, length);
        header.wrap(message, 0);
        final int blockLength = header.blockLength();
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID || length < HEADER + blockLength) {
            reject(sessionId, NO_SOURCE, 0, RejectReason.MALFORMED);
            return;
        }
        final int templateId = header.templateId();
        if (!InputTable.isFrequent(templateId) || !dispatchFrequent(sessionId, templateId, blockLength, length)) {
            dispatchAny(sessionId, templateId, blockLength, length);
        }
    }

    /**
     * The short path of {@link #dispatchAny} for a message that is authorised and next in its sequence.
     *
     * @return false, and changes nothing, for any other
     */
    private boolean dispatchFrequent(long sessionId, int templateId, int blockLength, int length) {
        final Role sender = InputTable.sender(templateId);
        if (blockLength < OriginDecoder.ENCODED_LENGTH
                || sessions.role(sessionId) != sender
                || host.isMessageQuarantined()) {
            return false;
        }
        origin.wrap(message, HEADER);
        final int sourceId = origin.sourceId();
        final long sequence = origin.sequence();
        final boolean ackRequested = origin.flags().ackRequested();
        if (sources.admit(sessionId, sourceId, sequence) != Sources.Admission.NEXT) {
            return false;
        }
        final int version = header.version();
        final RejectReason reason = sender == Role.FEED
                ? market.dispatch(sourceId, templateId, message, HEADER, length - HEADER, blockLength, version)
                : gateways.dispatch(sessionId, templateId, message, HEADER, length - HEADER, blockLength, version);
        inputs.carryOutProposals();
        if (reason != RejectReason.NONE) {
            refuse(sessionId, sourceId, sequence, reason);
        } else if (ackRequested) {
            out.inputAck(sessionId, sourceId, sequence);
        }
        return true;
    }

    private void dispatchAny(long sessionId, int templateId, int blockLength, int length) {
        if (templateId == SourceHelloDecoder.TEMPLATE_ID || templateId == StateReportDecoder.TEMPLATE_ID) {
            dispatchUnsequenced(sessionId, templateId, message, HEADER, blockLength);
        } else if (templateId == DiskReportDecoder.TEMPLATE_ID && levels.isKnownToAll(DISKS_SINCE_LEVEL)) {
            dispatchDisk(sessionId, message, HEADER, blockLength);
        } else if (templateId == LogLossReportDecoder.TEMPLATE_ID && levels.isKnownToAll(LEVEL_6)) {
            dispatchLogLoss(sessionId, blockLength);
        } else if (ExternalDispatcher.handles(templateId) && levels.has(Behaviour.BOTS_AND_CALCULATIONS)) {
            dispatchExternal(sessionId, templateId, length);
        } else if (blockLength < OriginDecoder.ENCODED_LENGTH) {
            reject(sessionId, NO_SOURCE, 0, RejectReason.MALFORMED);
        } else {
            dispatchSequenced(sessionId, templateId, message, HEADER, length - HEADER);
        }
    }

    private void dispatchUnsequenced(long sessionId, int templateId, DirectBuffer buffer, int body, int blockLength) {
        if (templateId == StateReportDecoder.TEMPLATE_ID) {
            final boolean isCut = Targets.isCut(
                    blockLength,
                    header.version(),
                    StateReportDecoder.newestLevelEncodingOffset(),
                    StateReportDecoder.BLOCK_LENGTH);
            if (!isCut && sessions.role(sessionId) == Role.MEMBER) {
                stateReport.wrap(buffer, body, blockLength, header.version());
                host.onStateReport(
                        stateReport.memberId(), stateReport.position(), stateReport.hash(), stateReport.newestLevel());
            }
            return;
        }
        RejectReason reason = RejectReason.MALFORMED;
        int sourceId = NO_SOURCE;
        if (blockLength >= SourceHelloDecoder.BLOCK_LENGTH) {
            sourceHello.wrap(buffer, body, blockLength, header.version());
            sourceId = sourceHello.sourceId();
            final Role role = sessions.role(sessionId);
            reason = role == null || (role == Role.BOT && sourceId != Sources.BOTS)
                    ? RejectReason.NOT_AUTHORISED
                    : inputs.onSourceHello(sessionId, sourceId, sourceHello.writerId());
        }
        if (reason == RejectReason.NONE) {
            out.sourceWelcome(sessionId, sourceId, sources.lastSequence(sourceId));
        } else {
            reject(sessionId, sourceId, 0, reason);
        }
    }

    private void dispatchDisk(long sessionId, DirectBuffer buffer, int body, int blockLength) {
        if (blockLength >= DiskReportDecoder.BLOCK_LENGTH && sessions.role(sessionId) == Role.MEMBER) {
            diskReport.wrap(buffer, body, blockLength, header.version());
            inputs.onDisk(diskReport.memberId(), DiskSpace.of(diskReport.space()));
        }
    }

    private void dispatchLogLoss(long sessionId, int blockLength) {
        if (blockLength >= LogLossReportDecoder.BLOCK_LENGTH && sessions.role(sessionId) == Role.MEMBER) {
            inputs.onLogLoss();
            inputs.carryOutProposals();
        }
    }

    private void dispatchExternal(long sessionId, int templateId, int length) {
        if (host.isMessageQuarantined()) {
            reject(sessionId, NO_SOURCE, 0, RejectReason.MALFORMED);
            return;
        }
        final RejectReason reason = sessions.role(sessionId) == ExternalDispatcher.sender(templateId)
                        || botRights.allows(sessionId, header, message)
                ? external.dispatch(sessionId, host.position(), header, message, length)
                : RejectReason.NOT_AUTHORISED;
        inputs.carryOutProposals();
        if (reason != RejectReason.NONE) {
            reject(sessionId, NO_SOURCE, 0, reason);
        }
    }

    private void dispatchSequenced(long sessionId, int templateId, DirectBuffer buffer, int body, int length) {
        origin.wrap(buffer, body);
        final int sourceId = origin.sourceId();
        final long sequence = origin.sequence();
        final boolean ackRequested = origin.flags().ackRequested();
        final boolean resultRequested =
                origin.flags().resultRequested() && templateId == SubmitOrdersDecoder.TEMPLATE_ID;
        final long firstOrderId = orders.nextOrderId();
        switch (sources.admit(sessionId, sourceId, sequence)) {
            case UNKNOWN -> reject(sessionId, sourceId, sequence, RejectReason.UNKNOWN_SOURCE);
            case GAP -> reject(sessionId, sourceId, sources.lastSequence(sourceId), RejectReason.SEQUENCE_GAP);
            case TAKEN -> reject(sessionId, sourceId, sequence, RejectReason.NUMBER_TAKEN);
            case FORGOTTEN -> reject(sessionId, sourceId, sequence, RejectReason.NUMBER_FORGOTTEN);
            case DUPLICATE -> answerAgain(sessionId, sourceId, sequence);
            case NEXT -> {
                final RejectReason reason =
                        mayNot(sessions.role(sessionId), templateId) && !botRights.allows(sessionId, header, message)
                                ? RejectReason.NOT_AUTHORISED
                                : carryOut(sessionId, sourceId, templateId, buffer, body, length);
                if (reason != RejectReason.NONE) {
                    refuse(sessionId, sourceId, sequence, reason);
                    return;
                }
                if (resultRequested && levels.isKnownToAll(Targets.SINCE_LEVEL)) {
                    out.ordersOpened(sessionId, sourceId, sequence, firstOrderId);
                }
                if (ackRequested) {
                    out.inputAck(sessionId, sourceId, sequence);
                }
            }
        }
    }

    private void reject(long sessionId, int sourceId, long sequence, RejectReason reason) {
        out.inputRejected(sessionId, sourceId, sequence, reason, NO_CHANGE);
    }

    /** Its number is used up: so the refusal must be known when the input comes again. */
    private void refuse(long sessionId, int sourceId, long sequence, RejectReason reason) {
        final long changeId = reason == RejectReason.SECOND_PERSON ? changes.lastChangeId() : NO_CHANGE;
        sources.refusals(sourceId).add(sequence, reason, changeId);
        out.inputRejected(sessionId, sourceId, sequence, reason, changeId);
    }

    /** The answer may have died with a leader. */
    private void answerAgain(long sessionId, int sourceId, long sequence) {
        final Refusals refusals = sources.refusals(sourceId);
        final int age = refusals.find(sequence);
        if (age == Refusals.UNKNOWN) {
            out.inputAck(sessionId, sourceId, sequence);
        } else {
            out.inputRejected(sessionId, sourceId, sequence, refusals.reason(age), refusals.changeId(age));
        }
    }

    /** Applies {@link InputTable}, with the exceptions that depend on the behaviour level. */
    private boolean mayNot(@Nullable Role role, int templateId) {
        if (templateId == InstrumentQueryDecoder.TEMPLATE_ID && role == Role.FEED) {
            return !levels.has(Behaviour.FEEDS_ASK_FOR_UNITS);
        }
        if (templateId == PositionsQueryDecoder.TEMPLATE_ID && role == Role.GATEWAY) {
            return !levels.has(Behaviour.COVERED_SHUTDOWN);
        }
        if (templateId == LedgerQueryDecoder.TEMPLATE_ID && role == Role.GATEWAY) {
            return !levels.has(Behaviour.HOLDER_TRANSFERS);
        }
        if (isUnknownToAMember(templateId)) {
            return role != Role.OPERATOR;
        }
        return role != InputTable.sender(templateId);
    }

    /** During an upgrade, every member rejects a new message exactly as a member of the older build does. */
    private boolean isUnknownToAMember(int templateId) {
        final int level = InputTable.sinceLevel(templateId);
        return level > Levels.FIRST && !levels.isKnownToAll(level);
    }

    private RejectReason carryOut(
            long sessionId, int sourceId, int templateId, DirectBuffer buffer, int body, int length) {
        final RejectReason reason = dispatch(sessionId, sourceId, templateId, buffer, body, length);
        final RejectReason ofLastProposal = inputs.carryOutProposals();
        final boolean isProposal = templateId == SubmitOrdersDecoder.TEMPLATE_ID && reason == RejectReason.NONE;
        return isProposal ? ofLastProposal : reason;
    }

    private RejectReason dispatch(
            long sessionId, int sourceId, int templateId, DirectBuffer buffer, int body, int length) {
        final int blockLength = header.blockLength();
        final int version = header.version();
        if (isUnknownToAMember(templateId) || host.isMessageQuarantined()) {
            return RejectReason.MALFORMED;
        }
        if (VenueDispatcher.handles(templateId)) {
            return venues.dispatch(sessionId, templateId, buffer, body, blockLength, version);
        }
        if (templateId == RetirementMessages.TEMPLATE_ID) {
            return retirements.dispatch(buffer, body, blockLength, version);
        }
        if (LedgerDispatcher.handles(templateId)) {
            return ledger.dispatch(sessionId, templateId, buffer, body, length, blockLength, version);
        }
        return switch (InputFamily.of(templateId)) {
            case MARKET -> market.dispatch(sourceId, templateId, buffer, body, length, blockLength, version);
            case GATEWAYS -> gateways.dispatch(sessionId, templateId, buffer, body, length, blockLength, version);
            case CONFIGURATION ->
                templateId == DeploymentMessages.TEMPLATE_ID
                        ? deployments.dispatch(sessionId, buffer, body, blockLength, version)
                        : configuration.dispatch(sessionId, templateId, buffer, body, length, blockLength, version);
            case COMMANDS ->
                templateId == SignalMessages.TEMPLATE_ID
                        ? signals.dispatch(buffer, body, blockLength, version)
                        : commands.dispatch(sessionId, templateId, buffer, body, length, blockLength, version);
            case HOST -> dispatchHost(templateId);
        };
    }

    private RejectReason dispatchHost(int templateId) {
        if (templateId == CheckpointRequestDecoder.TEMPLATE_ID) {
            host.onCheckpointRequest();
            return RejectReason.NONE;
        }
        return RejectReason.MALFORMED;
    }
}

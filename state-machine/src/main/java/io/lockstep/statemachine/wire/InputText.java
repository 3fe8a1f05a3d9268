package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.LogLine.other;

import io.lockstep.codecs.log.CheckpointRequestDecoder;
import io.lockstep.codecs.log.DiskReportDecoder;
import io.lockstep.codecs.log.LogLossReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OriginDecoder;
import io.lockstep.codecs.log.ScopeRetiredDecoder;
import io.lockstep.codecs.log.SourceHelloDecoder;
import io.lockstep.codecs.log.StateReportDecoder;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import org.agrona.DirectBuffer;

/** Inputs for people. Bytes that are no input are said to be none. */
public final class InputText {
    /** Prints the messages of one family. */
    interface Family {
        LogLine of(DirectBuffer buffer, int offset, MessageHeaderDecoder header);
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OriginDecoder origin = new OriginDecoder();
    private final Family market;
    private final Family gateways;
    private final Family configuration;
    private final Family commands;
    private final LedgerText ledger;
    private final VenueText venues;
    private final PortfolioText portfolios;
    private final ExternalText external;

    public InputText(Names names) {
        market = new MarketText(names);
        gateways = new GatewayText(names);
        configuration = new ConfigurationText(names);
        commands = new CommandText(names);
        ledger = new LedgerText(names);
        venues = new VenueText(names);
        portfolios = new PortfolioText(names);
        external = new ExternalText(names);
    }

    /** One input. */
    public LogLine of(DirectBuffer buffer, int offset, int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return other("Malformed", length + " bytes");
        }
        header.wrap(buffer, offset);
        try {
            return switch (header.templateId()) {
                case SourceHelloDecoder.TEMPLATE_ID -> {
                    final var m = new SourceHelloDecoder().wrapAndApplyHeader(buffer, offset, header);
                    yield other("SourceHello", "source " + m.sourceId() + " says hello");
                }
                case StateReportDecoder.TEMPLATE_ID -> {
                    final var m = new StateReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                    yield other(
                            "StateReport",
                            String.format("member %d had %016x at %d", m.memberId(), m.hash(), m.position()));
                }
                case DiskReportDecoder.TEMPLATE_ID -> {
                    final var m = new DiskReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                    yield other(
                            "DiskReport",
                            String.format("room on the disk of member %d: %s", m.memberId(), DiskSpace.of(m.space())));
                }
                case LogLossReportDecoder.TEMPLATE_ID -> {
                    final var m = new LogLossReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                    yield other(
                            "LogLossReport", "member " + m.memberId() + " reports that the log may have lost its end");
                }
                default ->
                    ExternalDispatcher.handles(header.templateId())
                            ? external.input(buffer, offset, length, header)
                            : sequenced(buffer, offset);
            };
        } catch (IndexOutOfBoundsException e) {
            return other("Malformed", "message " + header.templateId() + ", cut off");
        }
    }

    private LogLine sequenced(DirectBuffer buffer, int offset) {
        origin.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        final LogLine line = ofFamily(buffer, offset);
        return new LogLine(
                line.type(),
                line.shardId(),
                line.orderId(),
                origin.sourceId() + ":" + origin.sequence() + " " + line.text());
    }

    private LogLine ofFamily(DirectBuffer buffer, int offset) {
        final LogLine ofPortfolio = portfolios.input(buffer, offset, header);
        if (ofPortfolio != null) {
            return ofPortfolio;
        }
        if (VenueDispatcher.handles(header.templateId())) {
            return venues.input(buffer, offset, header);
        }
        if (header.templateId() == RetirementMessages.TEMPLATE_ID) {
            return RetirementMessages.text(
                    new ScopeRetiredDecoder().wrapAndApplyHeader(buffer, offset, header), venues.names());
        }
        if (LedgerDispatcher.handles(header.templateId())) {
            return ledger.input(buffer, offset, header);
        }
        return switch (InputFamily.of(header.templateId())) {
            case MARKET -> market.of(buffer, offset, header);
            case GATEWAYS -> gateways.of(buffer, offset, header);
            case CONFIGURATION -> configuration.of(buffer, offset, header);
            case COMMANDS -> commands.of(buffer, offset, header);
            case HOST ->
                header.templateId() == CheckpointRequestDecoder.TEMPLATE_ID
                        ? other("CheckpointRequest", "checkpoint requested")
                        : LogLine.unknownInput(header.templateId());
        };
    }
}

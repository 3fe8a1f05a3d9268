package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.LeaseOrderIdsDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OpenAttemptsInfoDecoder;
import org.agrona.DirectBuffer;

/** Outputs for people: one way to say each, in stories and in the archive's tools. */
public final class OutputText {
    /** Events have numbers from here on. */
    private static final int FIRST_EVENT = 30;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AnswerText answers;
    private final EventText events;
    private final LedgerText ledger;
    private final VenueText venues;
    private final PortfolioText portfolios;
    private final ExternalText external;
    private final RiskStatusText riskStatus;

    public OutputText(Names names) {
        answers = new AnswerText(names);
        events = new EventText(names);
        ledger = new LedgerText(names);
        venues = new VenueText(names);
        portfolios = new PortfolioText(names);
        external = new ExternalText(names);
        riskStatus = new RiskStatusText(names);
    }

    /** One output. */
    public LogLine of(DirectBuffer buffer, int offset) {
        final LogLine status = riskStatus.of(buffer, offset);
        if (status != null) {
            return status;
        }
        header.wrap(buffer, offset);
        final LogLine ofVenue = venues.output(buffer, offset, header);
        if (ofVenue != null) {
            return ofVenue;
        }
        final LogLine ofLedger =
                ledger.output(buffer, offset, header.templateId(), header.blockLength(), header.version());
        if (ofLedger != null) {
            return ofLedger;
        }
        final LogLine ofPortfolio = portfolios.output(
                buffer,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                header.templateId(),
                header.blockLength(),
                header.version());
        if (ofPortfolio != null) {
            return ofPortfolio;
        }
        final LogLine ofExternal = external.output(
                buffer,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                header.templateId(),
                header.blockLength(),
                header.version());
        if (ofExternal != null) {
            return ofExternal;
        }
        final boolean isAnswer = header.templateId() < FIRST_EVENT
                || header.templateId() == OpenAttemptsInfoDecoder.TEMPLATE_ID
                || header.templateId() == LeaseOrderIdsDecoder.TEMPLATE_ID;
        return isAnswer ? answers.of(buffer, offset) : events.of(buffer, offset);
    }
}

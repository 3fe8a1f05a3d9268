package io.lockstep.simulation.recovery;

import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.ModelledGateway;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Compares the venue's ledger with the NOT_SENT reports of all histories (UNSENT), and finds reused order ids (RECOVERED). */
final class SendWatch {
    private final Set<String> notSent = new HashSet<>();

    void onEntry(LogEntry entry) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(entry.bytes(), 0);
        if (entry.kind() == LogEntry.Kind.MESSAGE && header.templateId() == ExecutionReportDecoder.TEMPLATE_ID) {
            final ExecutionReportDecoder report =
                    new ExecutionReportDecoder().wrapAndApplyHeader(entry.bytes(), 0, header);
            if (report.kind() == ExecutionKind.NOT_SENT) {
                notSent.add(LongStream.of(
                                ModelledGateway.CELL,
                                report.shardId(),
                                report.orderId(),
                                report.attempt(),
                                OwnerTags.ofReport(report))
                        .filter(part -> part >= 0)
                        .mapToObj(part -> Long.toString(part, Character.MAX_RADIX))
                        .collect(Collectors.joining("-", "L-", "")));
            }
        }
    }

    void check(List<VenueLedgerFile.Line> ledger, BiConsumer<Checker, String> violations) {
        final Set<String> received = new HashSet<>();
        final Set<Long> accepted = ledger.stream()
                .filter(VenueLedgerFile.Line::isAccepted)
                .map(VenueLedgerFile.Line::orderId)
                .collect(Collectors.toSet());
        for (final VenueLedgerFile.Line line : ledger) {
            if (line.isOrder() && !received.add(line.clientOrderId())) {
                violations.accept(Checker.RECOVERED, "the venue received the id " + line.clientOrderId() + " twice");
            } else if (line.isOrder() && accepted.contains(line.orderId()) && notSent.contains(line.clientOrderId())) {
                violations.accept(
                        Checker.UNSENT, line.clientOrderId() + " was reported NOT_SENT, but the venue has it");
            }
        }
    }
}

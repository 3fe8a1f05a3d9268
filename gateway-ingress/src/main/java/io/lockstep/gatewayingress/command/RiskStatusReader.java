package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.outbox.ChangeInfoDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.RecoveryInfoDecoder;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.RiskStatusEndDecoder;
import io.lockstep.codecs.outbox.ScopeInfoDecoder;
import io.lockstep.codecs.outbox.TermsChangeInfoDecoder;
import io.lockstep.gatewayingress.command.RiskStatus.Change;
import io.lockstep.gatewayingress.command.RiskStatus.ScopeStatus;
import io.lockstep.statemachine.engine.risk.ChangeKind;
import io.lockstep.statemachine.engine.risk.TermsChange;
import io.lockstep.statemachine.wire.TermsText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Collects the response to a risk status query. Any of its messages can be lost. */
final class RiskStatusReader {
    private final List<ScopeStatus> scopes = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final Map<Integer, RiskStatus.Recovery> recoveries = new TreeMap<>();
    private final Map<Long, List<Long>> partialTerms = new TreeMap<>();
    private final Map<Long, long[]> termValues = new TreeMap<>();
    private @Nullable RiskStatus status;

    /** Ignores other messages. */
    void onMessage(MessageHeaderDecoder header, DirectBuffer buffer, int offset) {
        switch (header.templateId()) {
            case ScopeInfoDecoder.TEMPLATE_ID ->
                onScope(new ScopeInfoDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ChangeInfoDecoder.TEMPLATE_ID ->
                onChange(new ChangeInfoDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TermsChangeInfoDecoder.TEMPLATE_ID -> {
                final var m = new TermsChangeInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                final List<Long> values = partialTerms.computeIfAbsent(m.changeId(), _ -> new ArrayList<>());
                values.addAll(TermsText.values(m));
                if (values.size() == m.valueCount()) {
                    termValues.put(
                            m.changeId(),
                            values.stream().mapToLong(Long::longValue).toArray());
                }
            }
            case RecoveryInfoDecoder.TEMPLATE_ID ->
                onRecovery(new RecoveryInfoDecoder().wrapAndApplyHeader(buffer, offset, header));
            case RiskStatusEndDecoder.TEMPLATE_ID ->
                onEnd(new RiskStatusEndDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> {}
        }
    }

    private void onScope(ScopeInfoDecoder m) {
        final Map<RiskLimit, Long> limits = new EnumMap<>(RiskLimit.class);
        m.limits().forEach(limit -> limits.put(limit.limitKind(), limit.value()));
        scopes.add(new ScopeStatus(m.scopeKind(), m.scopeId(), m.state(), m.cause(), m.nonLiveOrigin(), limits));
    }

    private void onChange(ChangeInfoDecoder m) {
        final long[] values = termValues.remove(m.changeId());
        final boolean isComplete = switch (m.kind()) {
            case MARGIN, MARGIN_BRACKETS, REPORTING_ASSET, LEVERAGE, RESUMPTION, ADOPTION -> values != null;
            default -> true;
        };
        if (!isComplete) {
            return;
        }
        final Map<RiskLimit, Long> limits = new EnumMap<>(RiskLimit.class);
        m.limits().forEach(limit -> limits.put(limit.limitKind(), limit.value()));
        changes.add(new Change(
                m.changeId(),
                m.person(),
                m.kind(),
                m.scopeKind(),
                m.scopeId(),
                m.state(),
                limits,
                m.amountUnits(),
                m.asset(),
                values == null
                        ? null
                        : TermsChange.of(ChangeKind.valueOf(m.kind().name()), m.scopeId(), values)));
    }

    private void onRecovery(RecoveryInfoDecoder m) {
        recoveries.put(
                m.accountId(),
                new RiskStatus.Recovery(m.accountId(), m.fills(), m.unknownOpenOrders(), m.isCompared() != 0));
    }

    private void onEnd(RiskStatusEndDecoder m) {
        if (scopes.size() == m.scopeCount() && changes.size() == m.changeCount()) {
            status = new RiskStatus(
                    List.copyOf(scopes), List.copyOf(changes), m.lowDiskSpace() != 0, List.copyOf(recoveries.values()));
        }
    }

    void reset() {
        scopes.clear();
        changes.clear();
        partialTerms.clear();
        recoveries.clear();
        status = null;
    }

    /** Null while the response is incomplete. */
    @Nullable
    RiskStatus status() {
        return status;
    }
}

package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OwnedPositionInfoDecoder;
import io.lockstep.codecs.outbox.PositionsEndDecoder;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Queries the engine for the account's positions that should have a backstop, and lack all or part of it. */
final class UncoveredPositions {
    private final ReportWriter reports;
    private final Set<Integer> shardIds;
    private final List<OwnedPosition> received = new ArrayList<>();
    private @Nullable List<OwnedPosition> response;

    /** @param shardIds a live view */
    UncoveredPositions(ReportWriter reports, Set<Integer> shardIds) {
        this.reports = reports;
        this.shardIds = shardIds;
    }

    void query() {
        response = null;
        received.clear();
        reports.queryPositions();
    }

    /** Empty until the latest query has its response. There is none without a lease, or below behaviour level 10. */
    Optional<List<OwnedPosition>> response() {
        return Optional.ofNullable(response);
    }

    /** A response lists the positions of all accounts, so each account must see it. */
    void onMessage(MessageHeaderDecoder header, DirectBuffer buffer, int offset) {
        if (header.templateId() == OwnedPositionInfoDecoder.TEMPLATE_ID) {
            received.add(
                    OwnedPositions.decode(new OwnedPositionInfoDecoder().wrapAndApplyHeader(buffer, offset, header)));
        } else if (header.templateId() == PositionsEndDecoder.TEMPLATE_ID) {
            response = received.stream().filter(this::isUncovered).toList();
            received.clear();
        }
    }

    private boolean isUncovered(OwnedPosition position) {
        final BackstopState state = position.backstop().state();
        return shardIds.contains(position.shardId()) && state != BackstopState.NONE && state != BackstopState.CONFIRMED;
    }
}

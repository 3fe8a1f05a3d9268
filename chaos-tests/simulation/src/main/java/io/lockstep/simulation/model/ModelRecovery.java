package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.session.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/** The response to a loss of the log's end or of a send journal. */
final class ModelRecovery {
    private static final long MAX_CREDIBLE_ID = 4_503_599_627_370_496L;

    private final ModelWorld world;
    private final ModelChanges changes;
    private final Map<Integer, Long> journals = new HashMap<>();

    /** All ids that were given out before the first send history count as sent. */
    private long presumedSent;

    ModelRecovery(ModelWorld world, ModelChanges changes) {
        this.world = world;
        this.changes = changes;
    }

    RejectReason report(Role role) {
        if (role == Role.MEMBER) {
            recover(0);
        }
        return RejectReason.NONE;
    }

    void review(int gateway, Input.Sent sent) {
        if (sent.journal() <= 0) {
            return;
        }
        if (journals.isEmpty() && world.lostOrderIds < 0) {
            presumedSent = world.orderIds;
        }
        final Long before = journals.put(gateway, sent.journal());
        final long highest = credible(sent.highest());
        final long unissued = credible(sent.unissued());
        final ModelOrder last = world.order(sent.lastOrder());
        final long highestOpen = world.open.isEmpty() ? 0 : world.open.lastKey();

        final boolean isOrderLost = LongStream.of(presumedSent, world.lostOrderIds, world.highestEnded, highestOpen)
                        .allMatch(id -> id < highest)
                || unissued > Math.max(0, world.lostOrderIds);
        final boolean isAttemptLost = last != null && last.id > world.lostOrderIds && last.attempt < sent.lastAttempt();
        if (isOrderLost || isAttemptLost) {
            recover(Math.max(highest, unissued));
        } else if (sent.highest() == 0
                && before != null
                && before != sent.journal()
                && (journals.size() == 1
                        || world.accounts.values().stream()
                                .anyMatch(each -> each.holder != null && each.gateway == gateway))) {
            recover(0);
        }
    }

    private static long credible(long id) {
        return id < 0 || id > MAX_CREDIBLE_ID ? 0 : id;
    }

    private void recover(long used) {
        world.orderIds = LongStream.of(world.orderIds, used, world.nowNs / 1_000 - 1)
                .max()
                .orElseThrow();
        world.lostOrderIds = world.orderIds;
        world.accounts.values().forEach(account -> {
            account.mayLackFills = true;
            account.withheld = null;
        });
        changes.haltForRecovery();
    }
}

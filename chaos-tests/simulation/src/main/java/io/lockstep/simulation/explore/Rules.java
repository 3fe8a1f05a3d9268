package io.lockstep.simulation.explore;

import io.lockstep.statemachine.engine.protection.OwnedPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares the orders at the venue and the listed positions with what the manual's page on stops promises. */
final class Rules {
    private final Setup setup;
    private final Positions positions;
    private final TinyVenue venue;

    Rules(Setup setup, Positions positions, TinyVenue venue) {
        this.setup = setup;
        this.positions = positions;
        this.venue = venue;
    }

    void checkSent(VenueOrder order, Restriction restriction) {
        final boolean mayEnter = !setup.isSpot()
                && positions.hasExit(
                        exit -> exit.isTriggered && exit.excessLots > 0 && exit.orderIds.contains(order.id));
        if (mayEnter || !positions.isExit(order)) {
            Verdict.require(restriction != Restriction.KILL, "rule 7: an entry was sent during a kill");
            return;
        }
        final boolean isClose = order.type == VenueOrder.Type.MARKET
                && (positions.isShardClose(order) || positions.hasExit(exit -> !exit.isStop));
        Verdict.require(
                order.type == VenueOrder.Type.BACKSTOP || !restriction.suspendsExits() || isClose,
                "rule 7: an exit was sent during a kill or under a kill file");
        final boolean mayBeOffset =
                positions.sum(owner -> owner.held(order.sign)) > 0 || positions.enteringLots(positions.strategy) > 0;
        Verdict.require(setup.isSpot() || order.isReduceOnly || mayBeOffset, "rule 4: an exit is not reduce-only");
    }

    static long listedLots(List<OwnedPosition> listed, boolean isOfStrategy) {
        long lots = 0;
        for (OwnedPosition position : listed) {
            lots += (position.strategyId() == ScriptedStrategies.ID) == isOfStrategy ? position.lots() : 0;
        }
        return lots;
    }

    void checkOwners(List<OwnedPosition> listed) {
        Verdict.require(
                listedLots(listed, false) == positions.operator.lots()
                        && listedLots(listed, true) == positions.strategy.lots(),
                "rules 1 to 3: an owner's listed position is wrong");
    }

    void checkAlerts(List<OwnedPosition> listed, Restriction restriction) {
        for (OwnedPosition position : listed) {
            final Owner owner =
                    position.strategyId() == ScriptedStrategies.ID ? positions.strategy : positions.operator;
            if (restriction.suspendsExits() && owner.covered(Long.signum(owner.lots()), exit -> exit.minLots) > 0) {
                Verdict.require(position.state().isUnprotected(), "rule 10: a suspended stop is not reported");
            }
        }
    }

    /** A promise that is not fulfilled yet, although the venue has answered every request; null if there is none. */
    @Nullable
    String outstanding(Restriction restriction) {
        if (!restriction.suspendsExits() && positions.hasExit(exit -> exit.dueLots > 0)) {
            return positions.hasExit(exit -> exit.dueLots > 0 && !exit.isStop)
                    ? "rule 8: an accepted close was not executed"
                    : "rules 6 to 8: the price reached an exit, but the position stayed open";
        } else if (!restriction.suspendsExits() && positions.hasExit(this::isExcessDue)) {
            return "rule 5: a stop did not sell its quantity beyond the position";
        } else if (positions.isShardCloseDue()) {
            return "rule 2: close --shard left a position";
        } else if (restriction != Restriction.NONE
                && venue.restingLots(VenueOrder.Type.LIMIT, 1) > positions.strategy.held(-1)) {
            return "rule 7: an entry stayed open in a halt";
        } else if (positions.hasOrphanedEntry()) {
            return "rule 6: the rest of an entry outlived its position";
        }
        final long targetLots = positions.sum(owner -> owner.covered(1, exit -> exit.hasTarget ? exit.maxLots : 0));
        if (venue.restingLots(VenueOrder.Type.LIMIT, -1) > (restriction.suspendsExits() ? 0 : targetLots)) {
            return "rules 4 and 7: a target exceeds its position, or rests during a kill";
        }
        final String ofLongs = outstandingBackstop(1, restriction);
        return ofLongs != null ? ofLongs : outstandingBackstop(-1, restriction);
    }

    private boolean isExcessDue(Exit exit) {
        return exit.isTriggered
                && exit.excessLots > 0
                && !exit.isExcessOptional
                && (!setup.isSpot() || positions.unownedLots() > 0);
    }

    private @Nullable String outstandingBackstop(int direction, Restriction restriction) {
        final long lots = venue.restingLots(VenueOrder.Type.BACKSTOP, -direction);

        if (lots < positions.sum(owner -> owner.covered(direction, exit -> exit.minLots) - owner.held(-direction))) {
            return "rule 9: a stop has no backstop";
        }
        // Rule 9: a backstop also stays for a close that cannot be sent.
        return lots
                        > positions.sum(owner -> restriction.suspendsExits() && owner.isClosing(direction)
                                ? owner.held(direction)
                                : owner.covered(direction, exit -> exit.maxLots))
                ? "rule 4: a backstop exceeds its stop or position"
                : null;
    }
}

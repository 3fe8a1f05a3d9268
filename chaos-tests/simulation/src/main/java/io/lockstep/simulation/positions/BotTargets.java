package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.simulation.world.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/** The requests of {@link RandomBot} that may be in force. A resize or a late decision may be ignored, so it replaces none. */
final class BotTargets {
    /** @param limitTicks 0 for a market order */
    private record Target(int shardId, long lots, long limitTicks, long timeoutNs, boolean thenMarket) {
        @Nullable
        String violation(PlaceOrderDecoder place, int side, long heldLots, long nowNs) {
            if (side * heldLots + place.quantityLots() > side * lots) {
                return "adds " + side * place.quantityLots() + " lots to " + heldLots + ", but its target is " + lots;
            } else if (place.orderType() == OrderType.MARKET) {
                return thenMarket && nowNs >= timeoutNs ? null : "is sent at market despite its limit";
            } else if (nowNs > timeoutNs) {
                return "is sent after its timeout";
            }
            return place.priceTicks() == limitTicks
                    ? null
                    : "is sent at " + place.priceTicks() + ", but the requested limit is " + limitTicks;
        }
    }

    private final List<Target> targets = new ArrayList<>();

    /** @param bestTicks returns the quote for a shard and the value of a REPRICE; 0 without one */
    void onDecision(BotDecisionDecoder decision, boolean isRunning, long nowNs, LongBinaryOperator bestTicks) {
        final boolean isBinding = isRunning && nowNs - decision.eventTimeNs() < VirtualTime.SECOND;
        for (BotDecisionDecoder.IntentsDecoder intent : decision.intents()) {
            final int shardId = intent.shardId();
            switch (intent.kind()) {
                case TARGET_LOTS, RESIZE -> {
                    if (isBinding && intent.kind() == IntentKind.TARGET_LOTS) {
                        targets.removeIf(each -> each.shardId == shardId);
                    }
                    targets.add(new Target(shardId, intent.value(), 0, Long.MAX_VALUE, false));
                }
                case LIMIT_OR_CANCEL, LIMIT_OR_MARKET -> {
                    final long lots = targets.removeLast().lots;
                    final boolean thenMarket = intent.kind() == IntentKind.LIMIT_OR_MARKET;
                    targets.add(new Target(shardId, lots, intent.value(), nowNs + intent.key(), thenMarket));
                }
                case REPRICE -> reprice(shardId, bestTicks.applyAsLong(shardId, intent.value()));
                default -> {}
            }
        }
    }

    /** The former prices stay permitted, because the decision may be ignored, or the book may be empty. */
    private void reprice(int shardId, long ticks) {
        targets.addAll(targets.stream()
                .filter(each -> each.shardId == shardId && each.limitTicks > 0 && ticks > 0)
                .map(each -> new Target(shardId, each.lots, ticks, each.timeoutNs, each.thenMarket))
                .distinct()
                .toList());
    }

    /** Returns null if any request permits this entry, and otherwise its conflict with the latest. */
    @Nullable
    String violation(PlaceOrderDecoder place, int side, long heldLots, long nowNs) {
        String violation = null;
        for (Target target : targets) {
            if (target.shardId == place.shardId()) {
                violation = target.violation(place, side, heldLots, nowNs);
                // Targets without a limit are not checked.
                if (violation == null || (target.limitTicks == 0 && place.orderType() == OrderType.MARKET)) {
                    return null;
                }
            }
        }
        return violation;
    }
}

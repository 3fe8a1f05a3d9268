package io.lockstep.bots.run;

import io.lockstep.codecs.log.BotRestriction;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.python.BotSpec;
import io.lockstep.statemachine.engine.bot.BotListener;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.portfolio.PortfolioHedges;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets a bot only reduce its positions on a pair that it no longer lists, and with {@code dry_run} wherever orders may be real. */
final class EntryGuard {

    private static final Set<IntentKind> FOLLOW_ENTRY = Set.of(
            IntentKind.STOP_LOSS,
            IntentKind.TRAILING_STOP,
            IntentKind.TRAILING_ACTIVATION,
            IntentKind.TAKE_PROFIT,
            IntentKind.TAG,
            IntentKind.LIMIT_OR_CANCEL,
            IntentKind.LIMIT_OR_MARKET);

    private final List<PortfolioLeg> legs;
    private final StrategyPortfolio portfolio;
    private final int listedLegs;
    private final boolean isDryRun;
    private final boolean hasPairList;
    private final BotListener listener;

    /** @param listener receives the rejections */
    EntryGuard(BotSpec spec, StrategyPortfolio portfolio, int listedLegs, BotListener listener) {
        this.portfolio = portfolio;
        this.listedLegs = listedLegs;
        this.listener = listener;
        legs = List.of(portfolio.legs());
        isDryRun = spec.freqtrade().isDryRun();
        hasPairList = !spec.pairList().isEmpty();
    }

    /** The most real one of the bot's accounts. */
    VenueEnvironment environment() {
        return legs.stream()
                .map(leg -> leg.shard().account().environment())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    boolean isLiveDryRun() {
        return isDryRun && environment() == VenueEnvironment.LIVE;
    }

    /** Whether the bot has a pair list that nothing applies. It is then restricted like a dry run. */
    boolean lacksSelection() {
        return hasPairList && !portfolio.rules().pairs().exists();
    }

    BotRestriction restriction() {
        if (isLiveDryRun()) {
            return BotRestriction.DRY_RUN;
        }
        return lacksSelection() && environment() == VenueEnvironment.LIVE
                ? BotRestriction.NO_SELECTION
                : BotRestriction.NONE;
    }

    boolean hasOpenTrades() {
        return legs.stream().anyMatch(leg -> leg.side() != 0 || leg.isInvested());
    }

    /** Returns the intents that may be sent. Of a reversal, that is the close. The exits and tag of a rejected entry are dropped with it. */
    List<Decision.Intent> filter(List<Decision.Intent> intents) {
        final List<Decision.Intent> allowed = new ArrayList<>();
        final Set<Integer> rejectedShards = new HashSet<>();
        for (final Decision.Intent intent : intents) {
            if (intent.kind() == IntentKind.HEDGE_TARGET) {
                filterHedge(intent, allowed);
                continue;
            }
            final PortfolioLeg leg = restrictedLeg(intent.shardId());
            if (leg == null || !addsRisk(intent, leg, allowed)) {
                allowed.add(intent);
                continue;
            }
            if (isTarget(intent) && Long.signum(intent.value()) * leg.lots() < 0) {
                allowed.add(new Decision.Intent(IntentKind.TARGET_LOTS, intent.shardId(), 0, 0, 0));
            }
            if (leg.side() == 0) {
                rejectedShards.add(intent.shardId());
            }
            listener.onRejected(leg, intent.key(), reason(leg));
        }
        allowed.removeIf(intent -> rejectedShards.contains(intent.shardId()) && FOLLOW_ENTRY.contains(intent.kind()));
        return allowed;
    }

    private String reason(PortfolioLeg leg) {
        return leg.index() >= listedLegs ? "SYMBOL_REMOVED" : isDryRun ? "DRY_RUN" : "NO_SELECTION";
    }

    /** Either leg restricts a hedged target. */
    private void filterHedge(Decision.Intent intent, List<Decision.Intent> allowed) {
        final PortfolioLeg first = leg(intent.shardId());
        final PortfolioLeg second = leg(intent.key());
        final PortfolioLeg restricted =
                restrictedLeg(intent.shardId()) != null ? first : restrictedLeg((int) intent.key());
        if (first == null
                || second == null
                || restricted == null
                || PortfolioHedges.isReduction(first, second, intent.value())) {
            allowed.add(intent);
            return;
        }
        if (PortfolioHedges.isReversal(first, second, intent.value())) {
            allowed.add(new Decision.Intent(intent.kind(), intent.shardId(), 0, 0, intent.key()));
        }
        listener.onRejected(restricted, 0, reason(restricted));
    }

    private @Nullable PortfolioLeg leg(long shardId) {
        return legs.stream()
                .filter(leg -> leg.shard().shardId() == shardId)
                .findFirst()
                .orElse(null);
    }

    /** An unknown environment counts as live, because the engine retries a target until a gateway connects. */
    private @Nullable PortfolioLeg restrictedLeg(int shardId) {
        for (final PortfolioLeg leg : legs.subList(isDryRun || lacksSelection() ? 0 : listedLegs, legs.size())) {
            final VenueEnvironment environment = leg.shard().account().environment();
            if (leg.shard().shardId() == shardId
                    && (leg.index() >= listedLegs
                            || environment == VenueEnvironment.LIVE
                            || environment == VenueEnvironment.UNKNOWN)) {
                return leg;
            }
        }
        return null;
    }

    private static boolean isTarget(Decision.Intent intent) {
        return intent.kind() == IntentKind.TARGET_LOTS || intent.kind() == IntentKind.TARGET_WEIGHT;
    }

    private boolean addsRisk(Decision.Intent intent, PortfolioLeg leg, List<Decision.Intent> earlier) {
        final long heldLots = leg.side() == 0 ? 0 : leg.lots();
        final long lots = switch (intent.kind()) {
            case TARGET_LOTS, RESIZE -> intent.value();
            case TARGET_WEIGHT ->
                heldLots == 0 ? intent.value() : portfolio.funds().lotsOfWeight(leg, intent.value());
            case BUY_LIMIT -> heldLots + withEarlier(intent, earlier);
            case SELL_LIMIT -> heldLots - withEarlier(intent, earlier);
            default -> 0;
        };
        return lots < Math.min(0, heldLots) || lots > Math.max(0, heldLots);
    }

    private static long withEarlier(Decision.Intent order, List<Decision.Intent> earlier) {
        return order.value()
                + earlier.stream()
                        .filter(each -> each.kind() == order.kind() && each.shardId() == order.shardId())
                        .mapToLong(Decision.Intent::value)
                        .sum();
    }
}

package io.lockstep.statemachine.headline;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of trading, for the command line, the dashboard and Telegram. Members serve it as JSON to commands of other releases, so fields
 * are only added. It refers to no part of the engine's state.
 *
 * @param environment UNKNOWN until a gateway has recorded it
 * @param strategies null from a release that does not report them
 * @param warnings a sentence with its remedy for each
 * @param names see {@link DisplayNames}; null from a release that does not report them
 */
public record TradingStatus(
        VenueEnvironment environment,
        List<Integer> accounts,
        List<Market> markets,
        List<Restriction> restrictions,
        @Nullable List<ShardGroup> strategies,
        List<RejectedEntries> rejectedEntries,
        List<String> warnings,
        List<Position> positions,
        List<NetPosition> netPositions,
        List<HedgeFigures> hedges,
        @Nullable Map<String, String> names) {
    public static final String ROUTE = "/trading";

    public record Market(String instrument, boolean synced) {}

    /** A scope that is halted or reduce-only. */
    public record Restriction(String scope, TradingState state, String cause) {
        public String text() {
            return scope + " is " + state + " (" + cause + ")";
        }
    }

    /** One owner's open position on a shard. */
    public record Position(
            String shard,
            String owner,
            String quantity,
            @Nullable String stop,
            StopState stopState,
            BackstopState backstopState,
            @Nullable String backstop,
            @Nullable String backstopQuantity,
            String quantityAsset,
            String coins,
            String coin) {
        public String text() {
            final QuantityUnit unit = QuantityUnit.ofLabel(quantityAsset);
            return OwnedPositions.text(
                            shard,
                            owner,
                            unit.text(new BigDecimal(quantity)).strip(),
                            Objects.toString(stop, ""),
                            stopState)
                    + OwnedPositions.backstopText(
                            backstopState,
                            backstopQuantity == null
                                    ? ""
                                    : unit.text(new BigDecimal(backstopQuantity))
                                            .strip(),
                            Objects.toString(backstop, ""));
        }

        /** Whether the lines of a hedged position show all that there is to know about it. */
        public boolean isShownBy(List<HedgeFigures> hedges) {
            return stopState == StopState.NONE && hedges.stream().anyMatch(each -> each.hasLeg(owner, shard));
        }
    }

    public DisplayNames displayNames() {
        return names == null ? DisplayNames.NONE : new DisplayNames(names);
    }

    public static TradingStatus of(EngineState state) {
        return new StatusReader(state).read();
    }

    /** @param blockedAccounts those whose gateway reports that it sends no orders, which the log does not record */
    public Headline headline(VenueEnvironment shown, Set<Integer> blockedAccounts) {
        return strategies == null
                ? Headline.unknown(shown, "the leader's release does not report whether strategies can trade")
                : Headline.of(shown, strategies, blockedAccounts)
                        .with(hedges.stream()
                                .flatMap(each -> Stream.ofNullable(each.problem()))
                                .toList())
                        .withRejected(rejectedEntries);
    }
}

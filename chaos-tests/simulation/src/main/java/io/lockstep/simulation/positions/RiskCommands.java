package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.commands.CancelAll;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetTradingState;
import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The operator's commands on a scope: the whole cell, a strategy, or a shard or its account. */
record RiskCommands(World world, Console console, int shardId, SplittableRandom random) {
    private static final List<RiskLimit> ALL_LIMITS = Stream.of(RiskLimit.values())
            .filter(each -> each != RiskLimit.NULL_VAL && each != RiskLimit.SBE_UNKNOWN)
            .toList();

    /** For worlds without programs. */
    private static final List<RiskLimit> LIMITS = ALL_LIMITS.stream()
            .filter(each -> each != RiskLimit.MAX_LEVERAGE) // month worlds set it
            .filter(each -> each != RiskLimit.RESTING_ENTRIES) // the seed sets it
            // A world always has an approver, and ends before midnight.
            .filter(each -> each != RiskLimit.SINGLE_OPERATOR && each != RiskLimit.RESUME_NEXT_DAY)
            .toList();

    void cancelAll() {
        console.send(CancelAll.class, scope() + (random.nextBoolean() ? " keepExits" : ""));
    }

    void restrict() {
        console.send(SetTradingState.class, "state=" + (random.nextInt(4) == 0 ? "REDUCING" : "HALTED") + scope());
    }

    void halt() {
        console.send(HaltEntries.class, scope());
    }

    void limit() {
        final List<RiskLimit> limits = world.settings().rules().hasPrograms() ? ALL_LIMITS : LIMITS;
        final RiskLimit limit = limits.get(random.nextInt(limits.size()));
        console.send(
                SetLimit.class,
                "limit=" + limit
                        + (random.nextInt(8) == 0 ? " remove" : " value=" + new RandomLimits(random).text(limit))
                        + scope());
    }

    /** A limit on exposure or loss of about the size of a program's trades, so that some of them reach it. */
    void bindingLimit() {
        final String scope = random.nextBoolean() ? "" : scope();
        if (random.nextBoolean()) {
            final List<String> limits =
                    List.of("GROSS_EXPOSURE_UNITS", "GROSS_EXPOSURE_UNITS", "NET_EXPOSURE_UNITS", "FUNDS_UNITS");
            console.send(
                    SetLimit.class,
                    "limit=" + limits.get(random.nextInt(limits.size())) + " value="
                            + (random.nextInt(50, 100) << random.nextInt(7)) + scope);
            return;
        }
        console.send(SetLimit.class, "limit=CLOSE_ON_LOSS value=" + random.nextInt(2) + scope);
        console.send(
                SetLimit.class,
                "limit=" + (random.nextBoolean() ? "DAILY_LOSS_UNITS" : "DRAWDOWN_UNITS") + " value="
                        + (2 << random.nextInt(6)) + scope);
    }

    /** Limits the loss of the leg's owner to between 0.3% and 1.5% of the leg's value, which covers its fees. */
    void legLossLimit(Owner leg) {
        final Shard shard = world.engine().shards().get(leg.shardId());
        final long lots = Math.abs(shard.owners().units(leg.strategyId()))
                / shard.instrument().unitsPerLot();
        final long units =
                world.markets().get(leg.shardId()).valueUnits(world.market().bidTicks(leg.shardId()), lots);
        console.send(
                SetLimit.class,
                "limit=" + (random.nextBoolean() ? "DAILY_LOSS_UNITS" : "DRAWDOWN_UNITS") + " value="
                        + BigDecimal.valueOf(1 + units / 1_000 * random.nextInt(3, 16), 8)
                                .toPlainString()
                        + " strategy=" + leg.strategyId());
    }

    /** So low that the next fees or gap breach it. */
    void lossLimit() {
        final String scope = scope();
        if (random.nextBoolean()) {
            console.send(SetLimit.class, "limit=CLOSE_ON_LOSS value=1" + scope);
        }
        console.send(
                SetLimit.class, "limit=DRAWDOWN_UNITS value=" + BigDecimal.valueOf(1L << random.nextInt(9), 2) + scope);
    }

    /** Some trades reach it, and others do not. */
    void ownerLossLimit() {
        console.send(
                SetLimit.class,
                "limit=" + (random.nextBoolean() ? "DAILY_LOSS_UNITS" : "DRAWDOWN_UNITS") + " value="
                        + BigDecimal.valueOf(1L << random.nextInt(9), 2) + " strategy="
                        + Traders.any(world, random));
    }

    /** No position reaches it, but each entry needs a valuation. */
    void wideExposureLimit() {
        console.send(
                SetLimit.class,
                "value=100000 limit=" + (random.nextBoolean() ? "GROSS_EXPOSURE_UNITS" : "FUNDS_UNITS account=0"));
    }

    void leverage() {
        console.send(
                SetLeverage.class,
                "shard=" + shardId
                        + (random.nextInt(4) == 0 ? " release" : " mode=CROSS leverage=" + random.nextInt(11, 20)));
    }

    /** The liquidation price is then 8% to 25% from the entry, however small the position. */
    void isolate() {
        console.send(SetLeverage.class, "shard=" + shardId + " mode=ISOLATED leverage=" + random.nextInt(4, 13));
    }

    /** Resumes the selected scopes that are restricted, and returns whether there were none. */
    static boolean resume(World world, Console console, Predicate<RiskScope> selected) {
        final Slots<RiskScope> scopes = world.engine().scopes().all();
        final List<RiskScope> restricted = IntStream.range(0, scopes.end())
                .mapToObj(scopes::get)
                .filter(scope -> scope.state() != TradingState.ACTIVE)
                .filter(selected)
                .toList();
        for (RiskScope scope : restricted) {
            final String kind = scope.kind().name().toLowerCase(Locale.ROOT);
            console.send(
                    SetTradingState.class,
                    "state=ACTIVE" + (kind.equals("total") ? "" : " " + kind + "=" + scope.id()));
        }
        return restricted.isEmpty();
    }

    private String scope() {
        return switch (random.nextInt(4)) {
            case 0 -> " account=" + world.markets().get(shardId).accountId();
            case 1 -> " strategy=" + Traders.any(world, random);
            case 2 -> " shard=" + shardId;
            default -> "";
        };
    }
}

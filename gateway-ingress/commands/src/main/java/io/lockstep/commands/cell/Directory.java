package io.lockstep.commands.cell;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.ShardName;
import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.InvalidCommandException.Kind;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shards and strategies in a cell's log. Commands resolve names here, and not in a file that may describe another cell.
 *
 * @param level the behaviour level in force
 * @param knownLevel the highest level that every member's build supports
 * @param retired the strategies that {@code strategies} leaves out
 */
public record Directory(
        List<Shard> shards, List<Strategy> strategies, int level, int knownLevel, List<Strategy> retired) {
    public Directory(List<Shard> shards, List<Strategy> all, int level, int knownLevel) {
        this(
                shards,
                all.stream()
                        .filter(each -> !each.kind().equals(Strategies.RETIRED))
                        .toList(),
                level,
                knownLevel,
                all.stream()
                        .filter(each -> each.kind().equals(Strategies.RETIRED))
                        .toList());
    }

    /** In place of a shard's number: none. */
    public static final int NO_SHARD = 65_535;

    /**
     * One account on one instrument.
     *
     * @param digest of its name: see {@link TargetDigest}
     * @param prices in the quote asset
     */
    public record Shard(
            int id,
            String name,
            long digest,
            int accountId,
            int instrumentId,
            PositionSide positionSide,
            Unit prices,
            Unit quantities,
            String baseAsset,
            String settleAsset) {
        /** The unit of a strategy parameter or a limit, which its name ends with. */
        public Unit unit(String valueName) {
            return Unit.of(valueName, quantities, settleAsset);
        }

        /** In coins, with the number of contracts if that differs. */
        public String quantityText(long lots) {
            return QuantityUnit.ofLabel(quantities.symbol()).text(new BigDecimal(quantities.number(lots)));
        }
    }

    /** A strategy with the shards that it trades. */
    public record Strategy(int id, int shardId, int otherShardId, StrategyState state, String kind, String name) {
        public long digest() {
            return TargetDigest.strategy(name);
        }

        public boolean isStopped() {
            return state == StrategyState.STOPPED || state == StrategyState.FAULTED;
        }
    }

    /** @throws InvalidCommandException that lists the existing strategies */
    public Strategy strategy(String nameOrNumber) {
        return find(Kind.NOT_FOUND, "strategy", nameOrNumber, strategies, Strategy::name, Strategy::id);
    }

    /** Includes the retired strategies, whose halts and limits stay. */
    public Strategy anyStrategy(String nameOrNumber) {
        final List<Strategy> all =
                Stream.concat(strategies.stream(), retired.stream()).toList();
        return find(Kind.NOT_FOUND, "strategy", nameOrNumber, all, Strategy::name, Strategy::id);
    }

    /** @throws InvalidCommandException that lists the existing shards */
    public Shard shard(String pairOrNumber) {
        final List<Shard> named = shardsNamed(pairOrNumber);
        if (named.stream().map(Shard::name).distinct().count() > 1) {
            throw new InvalidCommandException(
                    Kind.INVALID_VALUE,
                    "shard",
                    "shard \"" + pairOrNumber + "\" is ambiguous",
                    "Use one of " + named.stream().map(this::typedName).toList() + ".");
        }
        return named.stream()
                .findFirst()
                .or(() -> shards.stream()
                        .filter(each -> Integer.toString(each.id()).equals(pairOrNumber))
                        .findFirst())
                .orElseGet(() -> find(Kind.INVALID_VALUE, "shard", pairOrNumber, shards, this::typedName, Shard::id));
    }

    /** The shards that a pair can mean; none for a number. */
    public List<Shard> shardsNamed(String pair) {
        return pair.chars().allMatch(Character::isDigit) ? List.of() : ShardName.select(pair, shards, Shard::name);
    }

    /**
     * @param name an exchange, with {@code -spot} or {@code -futures} if the cell has both accounts there
     * @throws InvalidCommandException that lists the existing accounts
     */
    public int accountId(String name) {
        final List<DisplayNames.Market> markets = markets();
        final List<Integer> named = markets.stream()
                .filter(market -> market.isInAccount(name))
                .map(market -> shard(market.shardId()).accountId())
                .distinct()
                .toList();
        if (named.size() != 1) {
            final DisplayNames names = DisplayNames.of(markets);
            throw new InvalidCommandException(
                    Kind.INVALID_VALUE,
                    "account",
                    "account \"" + name + (named.isEmpty() ? "\" does not exist" : "\" is ambiguous"),
                    "Use one of "
                            + shards.stream()
                                    .map(shard -> names.typedAccount(shard.accountId()))
                                    .distinct()
                                    .toList()
                            + ".");
        }
        return named.getFirst();
    }

    /** A name that selects only this shard, with the account's number only if another account has the same market. */
    public String typedName(Shard shard) {
        final boolean isShared = shards.stream()
                .anyMatch(other -> other.id() != shard.id() && other.instrumentId() == shard.instrumentId());
        return ShardName.typed(shard.name(), isShared);
    }

    public List<DisplayNames.Market> markets() {
        return shards.stream()
                .map(each -> DisplayNames.Market.of(
                        each.id(), each.name(), each.baseAsset(), each.prices().symbol()))
                .toList();
    }

    public Shard shard(int id) {
        final Shard found = findShard(id);
        return found == null ? shard(Integer.toString(id)) : found;
    }

    /** A text that {@link #strategy} resolves to this number, even if names repeat or are numbers themselves. */
    public String strategyReference(int id) {
        final String number = Integer.toString(id);
        return strategy(number).id() == id
                ? number
                : Objects.requireNonNull(findStrategy(id)).name();
    }

    /** The number for a new bot or hook: that of a retired namesake, whose limits stay, or an unused one. Those below 100 are left to the cell file. */
    public int freeStrategyId(String name) {
        final Strategy namesake = retired.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
        final Set<Integer> used = Stream.concat(strategies.stream(), retired.stream())
                .map(Strategy::id)
                .collect(Collectors.toSet());
        int id = 100;
        while (used.contains(id)) {
            id++;
        }
        return namesake == null ? id : namesake.id();
    }

    public @Nullable Strategy findStrategy(int id) {
        return strategies.stream().filter(known -> known.id() == id).findFirst().orElse(null);
    }

    public @Nullable Shard findShard(int id) {
        return shards.stream().filter(known -> known.id() == id).findFirst().orElse(null);
    }

    /** The shards whose positions count towards a scope. */
    public List<Shard> shardsOf(Target target) {
        final Strategy strategy = findStrategy(target.id());
        return shards.stream()
                .filter(shard -> switch (target.scope()) {
                    case TOTAL -> true;
                    case ACCOUNT -> shard.accountId() == target.id();
                    case SHARD -> shard.id() == target.id();
                    case STRATEGY ->
                        strategy != null && (strategy.shardId() == shard.id() || strategy.otherShardId() == shard.id());
                })
                .toList();
    }

    /** A name takes precedence over a number, because a strategy may be named 2. */
    private static <T> T find(
            Kind kind, String field, String wanted, List<T> candidates, Function<T, String> name, ToIntFunction<T> id) {
        return candidates.stream()
                .filter(each -> name.apply(each).equalsIgnoreCase(wanted)
                        || Integer.toString(id.applyAsInt(each)).equals(wanted))
                .min(Comparator.comparing(each -> !name.apply(each).equalsIgnoreCase(wanted)))
                .orElseThrow(() -> new InvalidCommandException(
                        kind,
                        field,
                        field + " \"" + wanted + "\" does not exist",
                        candidates.isEmpty()
                                ? "The cell has none: run lockstep apply."
                                : "Use one of " + candidates.stream().map(name).toList() + "."));
    }

    /** The ID of a position's owner. Null and {@code unassigned} stand for the shared part. */
    public int ownerId(@Nullable String owner) {
        return owner == null || owner.equals(OwnedPosition.UNASSIGNED)
                ? SyntheticOrder.NO_STRATEGY
                : strategy(owner).id();
    }
}

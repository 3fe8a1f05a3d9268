package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.ShardName;
import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.StrategyState;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What there is in a cell, as its log has it: so a command finds what it names, in the cell that it is sent to, and cannot
 * take a number from a file for something else.
 *
 * @param level the behaviour level in force
 * @param knownLevel the newest that every member's build knows
 */
record Directory(List<Shard> shards, List<Strategy> strategies, int level, int knownLevel) {
    /** An account on an instrument. */
    record Shard(
            int id,
            int accountId,
            int instrumentId,
            Venue venue,
            PositionSide positionSide,
            int priceExponent,
            int quantityExponent,
            String symbol,
            String baseAsset,
            String quoteAsset) {
        String name() {
            return ShardName.of(venue, symbol, positionSide, accountId);
        }

        /** What its quantities count. */
        String quantityUnit() {
            return VenueRegistry.market(venue).countsContracts() ? "contracts" : baseAsset;
        }

        Unit prices() {
            return Unit.amount(priceExponent, quoteAsset);
        }

        Unit quantities() {
            return Unit.amount(quantityExponent, quantityUnit());
        }

        /** The unit of a strategy parameter. Inverse contracts, which are quoted in USD, settle in the base asset. */
        Unit unit(String parameter) {
            final boolean isInverse = quantityUnit().equals("contracts") && quoteAsset.equals("USD");
            return Unit.of(parameter, quantities(), isInverse ? baseAsset : quoteAsset);
        }

        long digest() {
            return TargetDigest.shard(venue.value(), symbol, accountId, positionSide.value());
        }
    }

    /** What trades on a shard. */
    record Strategy(int id, int shardId, int otherShardId, StrategyState state, String kind, String name) {
        long digest() {
            return TargetDigest.strategy(name);
        }
    }

    /**
     * What a command is about.
     *
     * @param digest of its name, so that the engine can refuse a number that is another's
     */
    record Target(Scope scope, int id, long digest, String name) {
        static final Target EVERYTHING = new Target(Scope.TOTAL, 0, TargetDigest.NONE, "everything");

        static Target account(int id) {
            return new Target(Scope.ACCOUNT, id, TargetDigest.NONE, "account " + id);
        }
    }

    /** @throws IOException where there is none of this name or number, with those that there are */
    Strategy strategy(String nameOrNumber) throws IOException {
        return find("strategy", nameOrNumber, strategies, Strategy::name, Strategy::id);
    }

    /** @throws IOException where there is none of this name or number, with those that there are */
    Shard shard(String nameOrNumber) throws IOException {
        return find("shard", nameOrNumber, shards, Shard::name, Shard::id);
    }

    @Nullable
    Strategy findStrategy(int id) {
        return strategies.stream().filter(known -> known.id() == id).findFirst().orElse(null);
    }

    @Nullable
    Shard findShard(int id) {
        return shards.stream().filter(known -> known.id() == id).findFirst().orElse(null);
    }

    Target targetStrategy(String nameOrNumber) throws IOException {
        final Strategy strategy = strategy(nameOrNumber);
        return new Target(Scope.STRATEGY, strategy.id(), strategy.digest(), "strategy " + strategy.name());
    }

    Target targetShard(String nameOrNumber) throws IOException {
        final Shard shard = shard(nameOrNumber);
        return new Target(Scope.SHARD, shard.id(), shard.digest(), shard.name());
    }

    /** A name comes before a number: somebody may have called a strategy 2. */
    private static <T> T find(
            String what, String wanted, Collection<T> things, Function<T, String> name, ToIntFunction<T> id)
            throws IOException {
        return things.stream()
                .filter(thing -> name.apply(thing).equalsIgnoreCase(wanted)
                        || Integer.toString(id.applyAsInt(thing)).equals(wanted))
                .min(Comparator.comparing(thing -> !name.apply(thing).equalsIgnoreCase(wanted)))
                .orElseThrow(() -> new IOException("this cell has no " + what + " " + wanted + ", "
                        + (things.isEmpty()
                                ? "and no other: was cell.conf applied?"
                                : "only " + things.stream().map(name).toList())));
    }
}

package io.lockstep.edge.api;

import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Section;
import io.lockstep.edge.view.Strategies;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import org.jspecify.annotations.Nullable;

/** Finds what commands are about, by the names that people use. */
final class Targets {
    /**
     * What a command is about.
     *
     * @param digest of its name, so that the engine can refuse a number that is another's
     * @param instrument of a shard; null where it is about more or less
     */
    record Target(
            Scope scope, int id, long digest, @Nullable Instrument instrument) {
        private static final Target EVERYTHING = new Target(Scope.TOTAL, 0, TargetDigest.NONE, null);
    }

    private final Replica replica;

    Targets(Replica replica) {
        this.replica = replica;
    }

    Shard shard(String nameOrNumber) {
        return replica.ask(host -> {
            final Names names = new Names(host.state());
            final Shard shard = Section.shard(host.state(), names, nameOrNumber);
            if (shard == null) {
                throw Problem.invalid(
                        "shard",
                        "\"" + nameOrNumber + "\" does not exist",
                        "Use one of "
                                + Section.all(host.state().shards()).stream()
                                        .map(each -> names.shard(each.shardId()))
                                        .toList()
                                + ".");
            }
            return shard;
        });
    }

    static long digest(Shard shard) {
        return TargetDigest.shard(
                Venue.valueOf(shard.instrument().venue().name()).value(),
                shard.instrument().symbol(),
                shard.account().accountId(),
                PositionSide.valueOf(shard.positionSide().name()).value());
    }

    StrategySlot strategy(String nameOrNumber) {
        final StrategySlot slot = replica.ask(host -> Strategies.find(host.state(), nameOrNumber));
        if (slot == null) {
            throw new Problem(ProblemType.NOT_FOUND, "strategy \"" + nameOrNumber + "\" does not exist")
                    .withRemedy("GET /v1/strategies lists the strategies.");
        }
        return slot;
    }

    /** Of the fields shard, account and strategy at most one; without any it is everything. */
    Target scope(Fields fields) {
        final String shard = fields.optionalScalar("shard");
        final String account = fields.optionalScalar("account");
        final String strategy = fields.optionalScalar("strategy");
        if ((shard == null ? 0 : 1) + (account == null ? 0 : 1) + (strategy == null ? 0 : 1) > 1) {
            throw new Problem(ProblemType.INVALID_VALUE, "shard, account and strategy cannot be combined")
                    .withRemedy("Send one of them, or none for the whole cell.");
        }
        if (shard != null) {
            final Shard found = shard(shard);
            return new Target(Scope.SHARD, found.shardId(), digest(found), found.instrument());
        } else if (strategy != null) {
            final StrategySlot slot = strategy(strategy);
            return new Target(Scope.STRATEGY, slot.strategyId(), TargetDigest.strategy(slot.name()), null);
        } else if (account != null && !account.matches("[0-9]{1,5}")) {
            throw Problem.invalid(
                    "account", "must be a number, but is \"" + account + '"', "GET /v1/gateways lists the accounts.");
        }
        return account == null
                ? Target.EVERYTHING
                : new Target(Scope.ACCOUNT, Integer.parseInt(account), TargetDigest.NONE, null);
    }
}

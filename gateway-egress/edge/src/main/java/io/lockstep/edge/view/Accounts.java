package io.lockstep.edge.view;

import io.lockstep.codecs.WideUnits;
import io.lockstep.edge.model.Balance;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.GatewayLease;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.ShardPosition;
import io.lockstep.edge.model.TrialBalance;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.ledger.Tolerances;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.protection.Backstop;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import io.lockstep.statemachine.wire.LotFractions;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import io.lockstep.statemachine.wire.ReasonBytes;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads positions, balances, the ledger and gateway leases from the engine's state. */
public final class Accounts {
    private Accounts() {}

    public static List<ShardPosition> positions(EngineState state) {
        final Protection protection = new Protection(state);
        return Section.all(state.shards()).stream()
                .filter(shard -> !shard.isRetired() || !IdleShards.isIdle(shard))
                .map(shard -> position(state, shard, protection))
                .toList();
    }

    /** Values an open position at the mid price. */
    static ShardPosition position(EngineState state, Shard shard) {
        return position(state, shard, new Protection(state));
    }

    private static ShardPosition position(EngineState state, Shard shard, Protection protection) {
        final Instrument instrument = shard.instrument();
        final Position position = shard.position();
        final long open = Pnl.unrealisedUnits(shard);
        final long fees = ThirdAssetFees.allInSettlement(state, shard);
        final long total =
                open == Money.OVERFLOW ? open : position.realisedUnits() + open - fees + position.fundingUnits();
        final Map<String, Decimal> unpriced = new TreeMap<>();
        ThirdAssetFees.unpriced(state, shard).forEach((asset, units) -> unpriced.put(asset, Decimal.money(units)));
        final Decimal quantity = quantity(instrument, position);
        return new ShardPosition(
                new Names(state).shard(shard.shardId()),
                instrument.instrumentId(),
                shard.account().accountId(),
                quantity,
                Names.quantityUnit(instrument),
                quantity.inCoins(instrument),
                Names.spec(instrument).amountAsset(),
                position.lots() == 0 || position.units() == 0
                        ? null
                        : Decimal.price(
                                instrument,
                                instrument.ticksOf(Math.abs(position.costUnits()), Math.abs(position.units()))),
                instrument.settleAsset(),
                Decimal.money(position.realisedUnits()),
                Decimal.money(open),
                position.units() != 0 && shard.book().isEstimated()
                        ? Decimal.price(instrument, shard.book().reportedTicks())
                        : null,
                Decimal.money(fees),
                unpriced,
                Decimal.money(position.fundingUnits()),
                Decimal.money(total),
                Stream.of(protection.positions(shard))
                        .map(each -> owner(state, instrument, each))
                        .toList(),
                shard.leverage() == 0 ? null : margin(state, shard, protection));
    }

    private static ShardPosition.Margin margin(EngineState state, Shard shard, Protection protection) {
        final MarginStatus status = new Margins(state).status(shard);
        return new ShardPosition.Margin(
                status.mode(),
                status.leverage(),
                status.liquidationTicks() == 0 ? null : Decimal.price(shard.instrument(), status.liquidationTicks()),
                Stream.of(protection.positions(shard))
                        .anyMatch(each -> status.preempts(each, shard.position().lots())),
                status.isPending() || status.differs() ? status.text() : null);
    }

    private static ShardPosition.Owner owner(EngineState state, Instrument instrument, OwnedPosition position) {
        final Backstop backstop = position.backstop();
        return new ShardPosition.Owner(
                OwnedPositions.owner(new Names(state), position),
                Decimal.quantity(instrument, position.lots()),
                position.stopTicks() == 0 ? null : Decimal.price(instrument, position.stopTicks()),
                position.state(),
                position.state().isUnprotected() ? position.state().meaning() : null,
                backstop.state(),
                Decimal.optionalPrice(instrument, backstop.ticks()),
                backstop.lots() == 0 ? null : Decimal.quantity(instrument, backstop.lots()));
    }

    /** A fee in the base asset may leave a fraction of a lot. */
    private static Decimal quantity(Instrument instrument, Position position) {
        return position.units() % instrument.unitsPerLot() == 0
                ? Decimal.quantity(instrument, position.units() / instrument.unitsPerLot())
                : Decimal.of(LotFractions.position(instrument, position.units()).stripTrailingZeros());
    }

    static List<Balance> balances(EngineState state) {
        final Names names = new Names(state);
        final Tolerances tolerances = new Tolerances(state.levels(), state.scopes(), state.shards());
        return ledgerAccounts(state).stream()
                .filter(account -> account.kind() == LedgerKind.WALLET)
                .map(wallet -> new Balance(
                        wallet.ownerId(),
                        names.asset(wallet.assetId()),
                        decimal(units(wallet)),
                        wallet.isOpened(),
                        Decimal.money(wallet.comparison().differenceUnits()),
                        Decimal.money(tolerances.of(wallet))))
                .toList();
    }

    static TrialBalance ledger(EngineState state) {
        final Names names = new Names(state);
        final List<TrialBalance.Row> rows = new ArrayList<>();
        final Map<String, BigInteger> sumUnits = new HashMap<>();
        for (final LedgerAccount account : ledgerAccounts(state)) {
            final String asset = names.asset(account.assetId());
            final LedgerKind kind = account.kind();
            sumUnits.merge(asset, units(account), BigInteger::add);
            rows.add(new TrialBalance.Row(
                    kind, kind.meaning(), owner(kind, account.ownerId(), names), asset, decimal(units(account))));
        }
        final Map<String, Decimal> sums = new TreeMap<>();
        sumUnits.forEach((asset, units) -> sums.put(asset, decimal(units)));
        return new TrialBalance(rows, sums);
    }

    static List<LedgerAccount> ledgerAccounts(EngineState state) {
        return IntStream.range(0, state.ledger().size())
                .mapToObj(state.ledger()::get)
                .toList();
    }

    static BigInteger units(LedgerAccount account) {
        return WideUnits.of(account.wraps(), account.lowUnits());
    }

    private static Decimal decimal(BigInteger units) {
        return new Decimal(WideUnits.plain(units));
    }

    /** The effect of a pending ledger change, and its reason. */
    static String describe(PendingChange.LedgerChange change, Names names) {
        final String amount = Decimal.money(change.amountUnits()) + " " + names.asset(change.assetId());
        final String effect;
        if (change instanceof PendingChange.NewTolerance) {
            effect = "the tolerance becomes " + amount;
        } else if (change.shardId() == Shard.NONE) {
            effect = "the wallet is corrected by " + amount;
        } else {
            effect = "the position of " + names.shard(change.shardId()) + " is corrected by " + amount + " at "
                    + names.price(change.shardId(), change.priceTicks());
        }
        return effect + ". Reason: " + ReasonBytes.text(change.reason());
    }

    /** The account or shard that owns a ledger account. */
    static String owner(LedgerKind kind, int ownerId, Names names) {
        return kind.owner() == LedgerKind.Owner.ACCOUNT ? "account " + ownerId : names.shard(ownerId);
    }

    static List<GatewayLease> leases(EngineState state) {
        return Section.all(state.accounts()).stream()
                .map(account -> new GatewayLease(
                        account.accountId(),
                        account.isLeased() ? account.holderGatewayId() : null,
                        account.isLeased() ? Json.time(account.expiresNs()) : null,
                        account.epoch(),
                        account.unsettled()))
                .toList();
    }
}

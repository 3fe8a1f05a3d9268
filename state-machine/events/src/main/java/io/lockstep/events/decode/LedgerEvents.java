package io.lockstep.events.decode;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.codecs.outbox.PostedDecoder;
import io.lockstep.events.BalanceUpdated;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Posting;
import io.lockstep.events.StrategyRef;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.ledger.PostingReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.wire.LotFractions;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Decodes fills, postings and positions, and derives wallet balances from the postings. */
final class LedgerEvents {
    private final Directory directory;
    private final EngineState state;
    private final EventOutput out;
    private final CurrentInput input;
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final FillAppliedDecoder fill = new FillAppliedDecoder();
    private final PostedDecoder posted = new PostedDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();
    private final List<LedgerAccount> changedWallets = new ArrayList<>();

    /** From the postings of a fill, which precede the fill itself. */
    private long realisedUnits;

    LedgerEvents(Directory directory, EventOutput out, CurrentInput input) {
        this.input = input;
        this.directory = directory;
        this.out = out;
        state = directory.state();
    }

    void onPosted(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        final boolean wantsBalances = out.wants(EventKind.BALANCE_UPDATED);
        if (wantsBalances || out.wants(EventKind.FILL)) {
            posted.wrapAndApplyHeader(buffer, offset, header);
            final boolean isOfFill = EngineEnums.of(posted.reason()) == PostingReason.FILL;
            for (final PostedDecoder.PostingsDecoder entry : posted.postings()) {
                final LedgerKind kind = EngineEnums.of(entry.kind());
                if (kind == LedgerKind.REALISED && isOfFill) {
                    realisedUnits -= entry.amountUnits();
                } else if (kind == LedgerKind.WALLET && wantsBalances) {
                    onWalletChanged(state.ledger().find(kind, entry.ownerId(), entry.assetId()));
                }
            }
        }
        if (out.wants(EventKind.POSTING)) {
            out.emit(posting(index, posted.wrapAndApplyHeader(buffer, offset, header)));
        }
    }

    private void onWalletChanged(@Nullable LedgerAccount wallet) {
        if (wallet != null && !changedWallets.contains(wallet)) {
            changedWallets.add(wallet);
        }
    }

    private Posting posting(int index, PostedDecoder message) {
        final List<Posting.Entry> entries = new ArrayList<>();
        for (final PostedDecoder.PostingsDecoder entry : message.postings()) {
            final LedgerKind kind = EngineEnums.of(entry.kind());
            final String owner = kind.owner() == LedgerKind.Owner.ACCOUNT
                    ? "account " + entry.ownerId()
                    : directory.shard(entry.ownerId()).name();
            entries.add(new Posting.Entry(
                    kind,
                    entry.ownerId(),
                    owner,
                    directory.asset(entry.assetId()),
                    EngineUnits.money(entry.amountUnits())));
        }
        return new Posting(
                out.header(index), message.accountId(), EngineEnums.of(message.reason()), message.reference(), entries);
    }

    void onFill(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        final long realised = realisedUnits;
        realisedUnits = 0;
        if (!out.wants(EventKind.FILL)) {
            return;
        }
        fill.wrapAndApplyHeader(buffer, offset, header);
        final Instrument instrument = directory.instrumentOf(fill.shardId());
        final boolean isReport =
                input.is(ExecutionReportDecoder.TEMPLATE_ID, ExecutionReportDecoder.ownerTagEncodingOffset());
        final long venueNs = isReport ? input.decode(report).venueTimeNs() : 0;
        out.emit(new Fill(
                out.header(index),
                fill.orderId(),
                fill.attempt(),
                directory.shard(fill.shardId()),
                strategyOfFill(isReport ? OwnerTags.ofReport(report) : ClientOrderId.NO_OWNER),
                fill.tradeId(),
                EngineEnums.of(fill.side()),
                EngineUnits.price(instrument, fill.priceTicks()),
                EngineUnits.quantity(
                        instrument,
                        fill.quantityLots(),
                        isReport && directory.state().levels().has(Behaviour.FINER_FILLS)
                                ? LotFractions.of(report)
                                : 0),
                EngineEnums.of(fill.liquidity()),
                EngineUnits.money(fill.feeUnits()),
                directory.asset(fill.feeAssetId()),
                EngineUnits.money(realised),
                EngineEnums.of(fill.fillOrigin()),
                venueNs <= 0 ? null : EpochNanos.toInstant(venueNs),
                directory.exitOfOrder(fill.orderId())));
    }

    /** If the log has lost the order, its client order id names the strategy. */
    private @Nullable StrategyRef strategyOfFill(int ownerId) {
        final SyntheticOrder order = state.orders().find(fill.orderId());
        if (ownerId == ClientOrderId.NO_OWNER
                || (order != null
                        && (order.orderId() >= state.orders().firstSafeId()
                                || order.attempt().ownerId() == ownerId))) {
            return directory.strategyOfOrder(fill.orderId());
        }
        return state.strategies().find(ownerId) == null ? null : directory.strategy(ownerId);
    }

    void onPosition(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        if (out.wants(EventKind.POSITION_UPDATED)) {
            position.wrapAndApplyHeader(buffer, offset, header);
            out.emit(position(index, state.shards().get(position.shardId())));
        }
    }

    /** The engine reports a position exactly as its state has it at that moment. */
    PositionUpdated position(int index, Shard shard) {
        final Position held = shard.position();
        return new PositionUpdated(
                out.header(index),
                directory.shard(shard.shardId()),
                EngineUnits.position(shard.instrument(), held.units()),
                EngineUnits.money(held.costUnits()),
                EngineUnits.money(held.realisedUnits()),
                EngineUnits.money(Pnl.unrealisedUnits(shard)),
                EngineUnits.money(held.feesUnits()),
                EngineUnits.money(held.fundingUnits()),
                owners(shard));
    }

    private List<PositionUpdated.Owner> owners(Shard shard) {
        final List<PositionUpdated.Owner> owners = new ArrayList<>();
        for (Owner owner = shard.owners().operator().next(); owner != null; owner = owner.next()) {
            addOwner(owners, shard, owner.id());
        }
        addOwner(owners, shard, Owner.OPERATOR);
        return owners;
    }

    private void addOwner(List<PositionUpdated.Owner> owners, Shard shard, int ownerId) {
        final long units = shard.owners().units(ownerId);
        if (units != 0) {
            owners.add(new PositionUpdated.Owner(
                    directory.optionalStrategy(ownerId), EngineUnits.position(shard.instrument(), units)));
        }
    }

    BalanceUpdated balance(int index, LedgerAccount wallet) {
        return new BalanceUpdated(
                out.header(index), wallet.ownerId(), directory.asset(wallet.assetId()), EngineUnits.balance(wallet));
    }

    void endEntry() {
        if (!changedWallets.isEmpty()) {
            for (int i = 0; i < changedWallets.size(); i++) {
                out.emit(balance(EventOutput.BALANCE_INDEX + i, changedWallets.get(i)));
            }
            changedWallets.clear();
        }
    }
}

package io.lockstep.archivetools.statement;

import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.ExitType;
import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.archivetools.metrics.Latest;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.Event;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Posting;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.events.pnl.PnlTracker;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.PostingReason;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records the events of a statement's period. */
final class PeriodRecorder implements PnlTracker.Sink {
    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(1);

    private final EngineState state;
    private final PnlTracker tracker;
    private final Selection selection;
    private final Wallets wallets;
    private final Listings listings;
    private final long startNs;
    private final Map<Integer, ShardRecord> shards = new TreeMap<>();

    /** By settlement asset, in the order of their first shards. */
    private final Map<String, AssetMetrics> metrics = new LinkedHashMap<>();

    /** By order: twice the mid price when it was sent. */
    private final Latest<Long> arrivals = new Latest<>();

    /** The fill whose position change comes next. */
    private @Nullable Fill execution;

    private long nowNs;

    /** To be created before the period's first entry is applied, with all positions revalued. */
    PeriodRecorder(EngineState state, PnlTracker tracker, Selection selection, long startNs, Consumer<String> fillCsv) {
        this.state = state;
        this.tracker = tracker;
        this.selection = selection;
        this.startNs = startNs;
        nowNs = startNs;
        wallets = new Wallets(state, selection);
        listings = new Listings(state, wallets, fillCsv);
        addShards();
        shards.values().forEach(record -> record.begin(tracker.sharedTrader(record.shard())));
        for (final ShardRecord record : shards.values()) {
            if (record.isActive()) {
                metrics(record.shard()).activate();
                record.carryIn(metrics(record.shard()).trades(), startNs);
            }
        }
        metrics.values().forEach(each -> each.sample(startNs));
    }

    private void addShards() {
        Selection.shards(state).forEach(this::record);
    }

    /** Null for a shard of an account that is not selected. */
    private @Nullable ShardRecord record(Shard shard) {
        if (!shards.containsKey(shard.shardId())
                && selection.hasAccount(shard.account().accountId())) {
            final ShardRecord added = new ShardRecord(shard, state, selection);
            shards.put(shard.shardId(), added);
            metrics(shard).add(added);
        }
        return shards.get(shard.shardId());
    }

    private AssetMetrics metrics(Shard shard) {
        return metrics(shard.instrument().settleAsset());
    }

    private AssetMetrics metrics(String asset) {
        return metrics.computeIfAbsent(asset, _ -> new AssetMetrics(asset, startNs, wallets));
    }

    /** Samples the last state of each second, so that a day ends with its own last prices. */
    void onEntryStart(long timeNs) {
        if (timeNs / SAMPLE_NS > nowNs / SAMPLE_NS) {
            sample();
        }
        nowNs = Math.max(nowNs, timeNs);
    }

    private void sample() {
        tracker.revalue();
        metrics.values().forEach(each -> each.sample(nowNs));
    }

    @Override
    public void onChange(Shard shard, String strategy, String asset, Pnl change) {
        final ShardRecord record = change.equals(Pnl.ZERO) ? null : record(shard);
        if (record != null && asset.equals(shard.instrument().settleAsset())) {
            record.onChange(change, selection.hasStrategy(strategy));
        }
        if (record != null && selection.hasStrategy(strategy)) {
            listings.onChange(nowNs, shard, strategy, asset, change);
        }
    }

    /** To be called after the tracker has received the event. */
    void onEvent(Event event) {
        switch (event) {
            case AttemptSent sent ->
                onSent(sent, state.shards().get(sent.shard().id()));
            case io.lockstep.events.Fill fill ->
                onFill(fill, state.shards().get(fill.shard().id()));
            case PositionUpdated position ->
                onBooking(state.shards().get(position.shard().id()));
            case Posting posting -> onPosting(posting);
            default -> {}
        }
    }

    private void onSent(AttemptSent sent, Shard shard) {
        final String strategy =
                sent.strategy() == null ? PnlKey.MANUAL : sent.strategy().name();
        if (!sent.repeated() && selection.hasStrategy(strategy) && record(shard) != null) {
            final long twiceMidTicks = shard.book().twiceMidTicks();
            arrivals.put(sent.orderId(), twiceMidTicks);
            metrics(shard)
                    .onSent(
                            shard.shardId(),
                            sent.price() == null
                                    ? twiceMidTicks / 2
                                    : EngineUnits.ticks(shard.instrument(), sent.price()),
                            EngineUnits.lots(shard.instrument(), sent.quantity()));
        }
    }

    private void onFill(io.lockstep.events.Fill fill, Shard shard) {
        if (record(shard) == null) {
            return;
        }
        final String strategy = tracker.lastTrader(shard);
        final SyntheticOrder order = state.orders().find(fill.orderId());
        final boolean isForced = fill.origin() != FillOrigin.ORDER;
        execution = new Fill(
                shard.shardId(),
                nowNs,
                fill.orderId(),
                fill.side().sign() * EngineUnits.lots(shard.instrument(), fill.quantity()),
                EngineUnits.ticks(shard.instrument(), fill.price()),
                fill.liquidity() == Liquidity.MAKER,
                0,
                0,
                shard.position().lots(),
                isForced ? ExitType.LIQUIDATION : order == null ? ExitType.SIGNAL : ExitType.of(order),
                order == null ? "venue" : strategy);
        if (selection.hasStrategy(strategy)) {
            listings.onFill(nowNs, fill, strategy);
            metrics(shard).onFill(execution, arrivals.getOrDefault(fill.orderId(), 0L) / 2.0);
        }
    }

    private void onBooking(Shard shard) {
        final ShardRecord record = record(shard);
        if (record != null) {
            final AssetMetrics ofAsset = metrics(shard);
            final boolean isOwn = execution != null && selection.hasStrategy(tracker.lastTrader(shard));
            record.onBooking(ofAsset.trades(), nowNs, execution, isOwn);
            if (record.isActive() && !ofAsset.isActive()) {
                addShards();
                tracker.revalue();
                ofAsset.activate();
            }
        }
        execution = null;
    }

    /** Money that enters or leaves an account is posted against its capital or its adjustments. */
    private void onPosting(Posting posting) {
        if (posting.reason() == PostingReason.FILL
                || posting.entries().stream()
                        .noneMatch(
                                each -> each.kind() == LedgerKind.CAPITAL || each.kind() == LedgerKind.ADJUSTMENTS)) {
            return;
        }
        sample();
        for (final Posting.Entry entry : posting.entries()) {
            if (entry.kind() == LedgerKind.WALLET && entry.amount().signum() != 0) {
                listings.onTransfer(nowNs, posting, entry);
                if (wallets.isSelected(entry.ownerId())) {
                    metrics.values().forEach(each -> each.onTransfer(entry.amount(), entry.asset()));
                }
            }
        }
    }

    /** @throws IllegalArgumentException if the selection does not exist */
    Statement finish(List<String> replayNotes) {
        selection.check(state);
        addShards();
        tracker.revalue();
        final String asset = asset();
        final AssetMetrics chosen = metrics(asset);
        final List<Trade> trades = metrics.values().stream()
                .flatMap(each -> each.finish(nowNs).stream())
                .toList();
        final List<String> notes = new ArrayList<>(replayNotes);
        listings.assets()
                .filter(other -> !other.equals(asset))
                .forEach(other -> notes.add("the metrics leave out PnL in " + other + ", which is listed by strategy"
                        + (metrics.containsKey(other) ? ": select that asset for its own metrics" : "")));
        if (chosen.capitalUnits() <= 0) {
            notes.add("the log has no balance in " + asset + " for this selection, so returns are undefined");
        }
        if (listings.fillCount() > Dealing.KEPT) {
            notes.add("only the CSV table lists all " + Words.count(listings.fillCount())
                    + " fills; the metrics include all of them");
        }
        return chosen.statement(
                nowNs, selection, listings.finish(shards.values(), trades), notes, new Names(state).forDisplay());
    }

    private String asset() {
        final List<String> assets = metrics.entrySet().stream()
                .filter(each -> each.getValue().hasListedShards())
                .map(Map.Entry::getKey)
                .toList();
        final String wanted = selection.asset();
        if (wanted != null && !assets.contains(wanted)) {
            throw Selection.unknown("settlement asset", wanted, assets.stream());
        } else if (assets.isEmpty()) {
            throw new IllegalArgumentException("no shard is defined for " + selection.title()
                    + " in this period: widen the selection or the period");
        }
        final int reportingId = state.valuation().reportingAssetId();
        final String reporting = reportingId == Assets.NONE ? "" : new Names(state).asset(reportingId);
        return wanted != null ? wanted : assets.contains(reporting) ? reporting : assets.getFirst();
    }
}

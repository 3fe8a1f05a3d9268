package io.lockstep.backtest.result;

import io.lockstep.archivetools.metrics.ExitType;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.metrics.TradeStats;
import io.lockstep.archivetools.metrics.Trades;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.TradeDetails;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.OpenTrade;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adds tags, leverage and return to the trades of a backtest, and groups the closed ones by their conditions. */
public final class TradeLabels {
    /** Tags can be built at run time, without end. */
    private static final int MAX_GROUPS = 1_000;

    /** @param returnPart the profit divided by the margin, which without leverage is the entry value */
    public record Label(String entryTag, String exitTag, double leverage, double returnPart) {}

    public enum Condition {
        ENTRY_TAG("entryTag", "entry tag"),
        EXIT_TAG("exitTag", "exit tag"),
        SIDE("side", "side");

        public final String column;
        public final String title;

        Condition(String column, String title) {
            this.column = column;
            this.title = title;
        }
    }

    /** The closed trades with one value of a condition. */
    public static final class Group {
        private final TradeStats trades = new TradeStats();
        private double returnSum;
        private double leverageSum;

        public TradeStats trades() {
            return trades;
        }

        public double meanReturn() {
            return returnSum / trades.count();
        }

        public double meanLeverage() {
            return leverageSum / trades.count();
        }
    }

    private record Entry(String tag, double leverage) {}

    private final Cell cell;
    private final Valuation valuation;
    private final Map<Integer, Entry> entries = new HashMap<>();
    private final Map<Integer, String> exitSignals = new HashMap<>();
    private final IdentityHashMap<Trade, Label> labels = new IdentityHashMap<>();
    private final Map<Condition, Map<String, Group>> groups = new EnumMap<>(Condition.class);
    private int limit = Trades.KEPT;

    TradeLabels(Cell cell, Valuation valuation) {
        this.cell = cell;
        this.valuation = valuation;
    }

    void keepAll() {
        limit = Integer.MAX_VALUE;
    }

    /** To be called after the shard's previous trade has been passed to {@link #onClosed}. */
    void onOpened(Shard shard, @Nullable PortfolioLeg leg) {
        entries.put(shard.shardId(), new Entry(leg == null ? "" : tag(leg.trade()), cell.leverage(shard)));
    }

    private static String tag(OpenTrade trade) {
        final ByteBuffer bytes =
                ByteBuffer.allocate(OpenTrade.TAG_WORDS * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int word = 0; word < OpenTrade.TAG_WORDS && trade.tagWord(word) != 0; word++) {
            bytes.putLong(trade.tagWord(word));
        }
        final byte[] text = new byte[bytes.flip().remaining()];
        bytes.get(text);
        return new String(text, StandardCharsets.UTF_8).replace("\0", "");
    }

    /** @param signal the first name or text that the strategy gave as the reason for an order that reduces the position; may be empty */
    void onReduced(int shardId, String signal) {
        exitSignals.put(shardId, signal);
    }

    void onClosed(Trade trade) {
        final Label label = label(trade, exitTag(trade));
        if (labels.size() < limit) {
            labels.put(trade, label);
        }
        add(Condition.ENTRY_TAG, label.entryTag, trade, label);
        add(Condition.EXIT_TAG, label.exitTag, trade, label);
        add(Condition.SIDE, trade.isLong() ? "long" : "short", trade, label);
    }

    private String exitTag(Trade trade) {
        final String own = TradeDetails.of(cell.engine())
                .map(details -> details.takeExitTag(trade.shardId()))
                .orElse("");
        if (!own.isEmpty() && trade.exitType() != ExitType.LIQUIDATION && trade.exitType() != ExitType.DELISTING) {
            return own;
        }
        final String signal = exitSignals.getOrDefault(trade.shardId(), "");
        return trade.exitType() == ExitType.SIGNAL && !signal.isEmpty()
                ? signal
                : trade.exitType().label();
    }

    private Label label(Trade trade, String exitTag) {
        final Entry entry = entries.getOrDefault(trade.shardId(), new Entry("", 1));
        final long valueUnits = cell.engine()
                .shards()
                .get(trade.shardId())
                .instrument()
                .notionalUnits(Math.round(trade.entryTicks()), trade.mostLots());
        return new Label(
                entry.tag,
                exitTag,
                entry.leverage,
                entry.leverage * (trade.profitUnits() + trade.unrealisedUnits()) / valueUnits);
    }

    private void add(Condition condition, String value, Trade trade, Label label) {
        final Map<String, Group> byValue = groups.computeIfAbsent(condition, _ -> new TreeMap<>());
        final Group group = byValue.computeIfAbsent(
                byValue.size() < MAX_GROUPS || byValue.containsKey(value) ? value : "(others)", _ -> new Group());
        group.trades.add(valuation.convert(trade.shardId(), trade.profitUnits()), trade.exitNs() - trade.entryNs());
        group.returnSum += label.returnPart;
        group.leverageSum += label.leverage;
    }

    /** @param trade one that the result has kept */
    public Label of(Trade trade) {
        return trade.isOpen() ? label(trade, "") : Objects.requireNonNull(labels.get(trade));
    }

    /** The largest loss comes first. */
    public List<Map.Entry<String, Group>> by(Condition condition) {
        return groups.getOrDefault(condition, Map.of()).entrySet().stream()
                .sorted(Comparator.comparingLong(each -> each.getValue().trades.profitUnits()))
                .toList();
    }
}

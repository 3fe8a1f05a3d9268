package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Desk;
import io.lockstep.gatewayingress.command.SelectedPairs;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.history.pairs.Candidate;
import io.lockstep.history.pairs.PairRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/** Applies a pair list during a backtest, with the same selection and the same input as a live cell. */
final class PastSelections {
    private final PairRule rule;
    private final PairRule onCandles;
    private final String summary;
    private final Desk desk;
    private final int strategyId;
    private final Int2ObjectHashMap<PastCandidate> byInstrument = new Int2ObjectHashMap<>();
    private final Map<String, Integer> shardIds = new HashMap<>();
    private final Set<Integer> everSelected = new HashSet<>();
    private List<Integer> selected = List.of();
    private long dataFromMs;
    private long nowMs;
    private long dueMs;
    private int selections;
    private int empty;

    PastSelections(PairRule rule, CellConfig cell, List<FeedInstrument> instruments, Desk desk) throws IOException {
        this.rule = rule;
        this.desk = desk;
        onCandles = rule.forCandles();
        summary = rule.summary();
        if (cell.strategies().size() != 1) {
            throw new IOException("a pair list needs one bot or portfolio strategy, but this backtest has "
                    + cell.strategies().size() + " strategies");
        }
        strategyId = cell.strategies().getFirst().id();
        for (final int shardId : cell.strategies().getFirst().shardIds()) {
            final FeedInstrument each = instruments.get(cell.shard(shardId).instrumentId());
            if (rule.isPerpetual() == (each.kind() != InstrumentKind.SPOT)
                    && each.quoteAsset().equalsIgnoreCase(rule.quote())) {
                byInstrument.put(each.instrumentId(), new PastCandidate(each));
                if (shardIds.put(each.baseAsset(), shardId) != null) {
                    throw new IOException("a pair list selects at one exchange, but the data has " + each.baseAsset()
                            + " from several: set --source to the files of one");
                }
            }
        }
        if (shardIds.isEmpty()) {
            throw new IOException("the pair list selects " + (rule.isPerpetual() ? "perpetuals" : "spot pairs") + " in "
                    + rule.quote() + ", but the data has none: check its first line, --source and --market");
        }
        new SelectedPairs(summary, rule.intervalMs(), shardIds.size(), selected).send(desk, strategyId);
    }

    /** To be called before strategies see the close of these candles. */
    void onClose(CandleStep step, boolean isTrading) throws IOException {
        if (nowMs == 0) {
            dataFromMs = TimeUnit.NANOSECONDS.toMillis(step.candles().getFirst().openNs());
        }
        nowMs = TimeUnit.NANOSECONDS.toMillis(step.closeNs());
        for (final TickCandle candle : step.candles()) {
            final PastCandidate candidate = byInstrument.get(candle.instrumentId());
            if (candidate != null) {
                candidate.add(candle);
            }
        }
        if (nowMs >= dueMs) {
            dueMs = nowMs - Math.floorMod(nowMs, rule.intervalMs()) + rule.intervalMs();
            select();
            if (isTrading) {
                selections++;
                empty += selected.isEmpty() ? 1 : 0;
                everSelected.addAll(selected);
            }
        }
    }

    private void select() throws IOException {
        final List<Candidate> market = byInstrument.values().stream()
                .filter(each -> each.isListed(nowMs))
                .map(each -> each.at(nowMs, dataFromMs))
                .toList();
        final List<Integer> next = onCandles.select(market, nowMs).pairs().stream()
                .map(pair -> shardIds.get(pair.base()))
                .toList();
        if (!next.equals(selected)) {
            selected = next;
            new SelectedPairs(summary, rule.intervalMs(), Math.max(1, market.size()), next).send(desk, strategyId);
        }
    }

    String note() {
        return "the pair list made " + selections + " selections from past candles, and selected " + everSelected.size()
                + " of the " + shardIds.size() + " pairs at some time";
    }

    List<String> warnings() {
        if (nowMs == 0) {
            return List.of("the pair list selected nothing, because the data has no candles");
        }
        final List<String> warnings = new ArrayList<>();
        final long ended = byInstrument.values().stream()
                .filter(each -> each.hasData() && !each.isListed(nowMs))
                .count();
        warnings.add("survivorship bias: the pair list chose among the " + shardIds.size()
                + " pairs of the data, of which "
                + (ended == 0 ? "none" : ended) + " ended early. Pairs that were delisted or have lost their volume"
                + " are often missing from data, and the result is then too good");
        if (!rule.linesWithQuotes().isEmpty()) {
            warnings.add("candles have no bid and ask, so these lines of the pair list were not applied: "
                    + String.join("; ", rule.linesWithQuotes()));
        }
        if (empty > 0) {
            warnings.add(empty + " selections were empty. A window such as that of volatility needs earlier candles:"
                    + " add --warm-up, or loosen the pair list");
        }
        return warnings;
    }
}

package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.PortfolioLegInfoDecoder;
import io.lockstep.commands.cell.Directory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A portfolio strategy's own position, exits and bars on one shard, in engine units. An exit of 0 is none. */
record LegStatus(
        int shardId,
        long unitsPerLot,
        long positionLots,
        long pnlUnits,
        long stopTicks,
        long takeTicks,
        long trailingPpm,
        List<Series> series) {
    /** @param openNs when the bar that is being built opened */
    record Series(long lengthNs, long openNs, int warmup, int kept, int closed) {
        boolean isCold() {
            return closed < warmup;
        }

        String progress() {
            return closed + " of " + warmup + " bars of " + Unit.NANOSECONDS.format(lengthNs);
        }
    }

    static LegStatus of(PortfolioLegInfoDecoder m) {
        final List<Series> series = new ArrayList<>();
        m.timeframes()
                .forEach(each -> series.add(new Series(
                        each.lengthNs(), each.openNs(), each.warmupBars(), each.keptBars(), each.closedBars())));
        return new LegStatus(
                m.shardId(),
                m.unitsPerLot(),
                m.positionLots(),
                m.pnlUnits(),
                m.stopTicks(),
                m.takeTicks(),
                m.trailingPpm(),
                series);
    }

    /** One line for {@code command show}. */
    String text(Directory.Shard shard) {
        return "position " + shard.quantityText(positionLots) + ", PnL "
                + Unit.money(shard.settleAsset()).format(pnlUnits)
                + (stopTicks == 0 ? "" : ", stop " + shard.prices().number(stopTicks))
                + (takeTicks == 0 ? "" : ", take-profit " + shard.prices().number(takeTicks))
                + (trailingPpm == 0 ? "" : ", trailing stop " + Decimals.plain(trailingPpm, -4) + " %")
                + series.stream()
                        .filter(Series::isCold)
                        .map(each -> ", warming up: " + each.progress())
                        .collect(Collectors.joining());
    }
}

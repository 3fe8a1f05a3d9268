package io.lockstep.edge;

import io.lockstep.codecs.DisplayAmounts;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.view.Profits;
import io.lockstep.edge.view.Section;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The overview as lines of text. */
final class TopText {
    private static final long OLD_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long UNKNOWN_NS = TimeUnit.SECONDS.toNanos(5);

    private final Profits profits;

    TopText(Profits profits) {
        this.profits = profits;
    }

    List<String> lines(EngineHost host, int leader) {
        final EngineState state = host.state();
        final Names names = new Names(state);
        final DisplayNames shown = names.forDisplay();
        final List<String> lines = new ArrayList<>();
        final long lagNs = ProcessClock.epochNs() - state.clock().nowNs();
        lines.add("Lockstep   trading " + (lagNs > UNKNOWN_NS ? "UNKNOWN, last " : "")
                + state.scopes().total().state() + disks(state) + "   "
                + (leader < 0 ? "no leader yet" : "member " + leader + " is the leader") + "   "
                + gateways(state, shown));
        lines.add("log position " + host.position() + ", "
                + Json.time(state.clock().nowNs())
                + (lagNs > OLD_NS ? ", " + TimeUnit.NANOSECONDS.toSeconds(lagNs) + " s ago" : ""));
        profits.byAsset()
                .forEach((asset, profit) -> lines.add("total PnL " + cents(profit.totalUnits()) + " " + asset
                        + ", unrealised " + cents(profit.unrealisedUnits()) + ", fees " + cents(-profit.feesUnits())));
        lines.add("");
        lines.add(String.format("%-34s %-13s %12s %12s %14s", "market", "feed", "bid", "ask", "position"));
        for (final Shard shard : Section.all(state.shards())) {
            final Instrument instrument = shard.instrument();
            lines.add(String.format(
                    "%-34s %-13s %12s %12s %14s",
                    shown.market(names.shard(shard.shardId())),
                    shard.book().feedState(),
                    Decimal.price(instrument, shard.book().bidTicks()),
                    Decimal.price(instrument, shard.book().askTicks()),
                    Names.spec(instrument)
                            .quantityUnit()
                            .text(new BigDecimal(names.quantity(
                                    shard.shardId(), shard.position().lots())))));
        }
        lines.add("");
        lines.add("open orders " + state.orders().openCount() + "   strategies " + strategies(state));
        return lines;
    }

    /** Full disks restrict trading regardless of the trading state. */
    private static String disks(EngineState state) {
        return state.disks().ofMajority() == DiskSpace.ENOUGH
                ? ""
                : ", REDUCE-ONLY: most members' disks are nearly full";
    }

    private static String cents(long units) {
        return DisplayAmounts.grouped(BigDecimal.valueOf(units, -Instrument.UNIT_EXPONENT));
    }

    private static String gateways(EngineState state, DisplayNames names) {
        final List<String> texts = new ArrayList<>();
        for (final Account account : Section.all(state.accounts())) {
            texts.add(names.account(account.accountId()) + ": "
                    + (account.isLeased() ? "gateway " + account.holderGatewayId() : "NO GATEWAY"));
        }
        return String.join(", ", texts);
    }

    private static String strategies(EngineState state) {
        final List<String> texts = new ArrayList<>();
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null) {
                texts.add(slot.name() + " " + slot.state());
            }
        }
        return String.join(", ", texts);
    }
}

package io.lockstep.python;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.OpenTrade;
import io.lockstep.statemachine.engine.portfolio.PortfolioHedges;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.portfolio.TradeHistory;
import java.util.Arrays;

/**
 * Writes the record FUNDS and those of each leg: a portfolio's money, and the prices and positions that have changed since they were last
 * sent.
 */
final class BotView {
    private static final int FIELDS = 14;
    private static final int TRADE_FIELDS = 3 + OpenTrade.TAG_WORDS;
    private static final int HISTORY_FIELDS = 7;
    private static final int FUNDING_FIELDS = 2;
    private static final int HEDGE_FIELDS = 7;

    private final StrategyPortfolio portfolio;
    private final long[][] sent;
    private final long[][] sentTrades;
    private final long[][] sentHistories;
    private final long[][] sentFunding;
    private final long[][] sentHedges;
    private final int protocol;
    private final long[] current = new long[FIELDS];

    BotView(StrategyPortfolio portfolio, int protocol) {
        this.protocol = protocol;
        this.portfolio = portfolio;
        sent = new long[portfolio.legs().length][FIELDS];
        sentTrades = new long[sent.length][TRADE_FIELDS];
        sentHistories = new long[sent.length][HISTORY_FIELDS];
        sentFunding = new long[sent.length][FUNDING_FIELDS];
        sentHedges = new long[sent.length][HEDGE_FIELDS];
    }

    void write(RecordWriter out) {
        out.put(Protocol.FUNDS)
                .put(portfolio.funds().equityUnits())
                .put(portfolio.funds().cashUnits());
        for (final PortfolioLeg leg : portfolio.legs()) {
            read(leg);
            writeIfChanged(out, Protocol.LEG, leg, sent[leg.index()]);
            if (protocol > Protocol.FIRST_VERSION) {
                readTrade(leg);
                writeIfChanged(out, Protocol.OPEN_TRADE, leg, sentTrades[leg.index()]);
            }
            if (protocol >= Protocol.HISTORY_VERSION) {
                writeHistory(out, leg);
            }
            if (protocol >= Protocol.HEDGE_VERSION) {
                current[0] = leg.shard().instrument().fundingPeriodNs();
                current[1] = leg.shard().book().nextFundingNs();
                writeIfChanged(out, Protocol.FUNDING, leg, sentFunding[leg.index()]);
                writeHedge(out, leg);
            }
        }
    }

    /** The fields change with every fill, and are followed by the counts of entries and exits, and the orders. */
    private void writeHistory(RecordWriter out, PortfolioLeg leg) {
        final TradeHistory history = leg.trade().history();
        int at = 0;
        current[at++] = leg.target().isPending() ? 1 : 0;
        current[at++] = leg.target().limit().ticks();
        current[at++] = history.realisedUnits();
        current[at++] = history.fundingUnits();
        current[at++] = leg.position().units();
        current[at++] = history.timeNs(0);
        current[at] = history.size();
        if (writeIfChanged(out, Protocol.TRADE_HISTORY, leg, sentHistories[leg.index()])) {
            out.put(history.entries()).put(history.exits());
            for (int i = 0; i < history.size(); i++) {
                out.put(history.orderId(i))
                        .put(history.timeNs(i))
                        .put(history.units(i))
                        .put(history.valueUnits(i));
            }
        }
    }

    /** In the order of {@code HedgeView} in portfolio.py. Without a position, all fields are 0. */
    private void writeHedge(RecordWriter out, PortfolioLeg leg) {
        final HedgedPosition position = leg.hedge();
        final PortfolioLeg first =
                position == null ? null : position.first().shard().owners().find(leg.strategyId());
        final PortfolioLeg second =
                position == null ? null : position.second().shard().owners().find(leg.strategyId());
        if (position == null || first == null || second == null) {
            Arrays.fill(current, 0);
        } else {
            int at = 0;
            current[at++] = first.index();
            current[at++] = second.index();
            current[at++] = position.targetLots();
            current[at++] = PortfolioHedges.imbalanceUnits(position);
            current[at++] = position.isFlat() ? 1 : 0;
            current[at++] = position.isPaused() ? 1 : 0;
            current[at] = position.obstacle().ordinal();
        }
        if (writeIfChanged(out, Protocol.HEDGED_POSITION, leg, sentHedges[leg.index()])) {
            out.putText(
                    position == null || position.obstacle() == RejectReason.NONE
                            ? ""
                            : position.obstacle().name());
        }
    }

    private boolean writeIfChanged(RecordWriter out, int type, PortfolioLeg leg, long[] fields) {
        final boolean isChanged = !Arrays.equals(current, 0, fields.length, fields, 0, fields.length);
        if (isChanged) {
            System.arraycopy(current, 0, fields, 0, fields.length);
            out.put(type).put(leg.index());
            for (final long field : fields) {
                out.put(field);
            }
        }
        return isChanged;
    }

    private void readTrade(PortfolioLeg leg) {
        int at = 0;
        current[at++] = leg.isInvested() ? 1 : 0;
        current[at++] = leg.trade().entryNs();
        current[at++] = leg.trade().exitNs();
        for (int word = 0; word < OpenTrade.TAG_WORDS; word++) {
            current[at++] = leg.trade().tagWord(word);
        }
    }

    /** In the order of {@code LegView} in portfolio.py. */
    private void read(PortfolioLeg leg) {
        final Book book = leg.shard().book();
        int at = 0;
        current[at++] = book.bidTicks();
        current[at++] = book.bidLots();
        current[at++] = book.askTicks();
        current[at++] = book.askLots();
        current[at++] = leg.priceTicks();
        current[at++] = book.fundingRatePpb();
        current[at++] = leg.lots();
        current[at++] = leg.side();
        current[at++] = leg.position().units();
        current[at++] = leg.position().costUnits();
        current[at++] = leg.position().valueUnits(leg.priceTicks());
        current[at++] = leg.pnlUnits();
        current[at++] = leg.exits().level(ExitKind.STOP_LOSS);
        current[at] = leg.openOrders();
    }
}

package io.lockstep.python;

import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.OpenTrade;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.portfolio.TradeHistory;
import java.util.Arrays;

/**
 * Writes the records FUNDS, LEG, OPEN_TRADE and TRADE_HISTORY: a portfolio's money, and the prices and positions that have changed since they were last
 * sent.
 */
final class BotView {
    private static final int FIELDS = 14;
    private static final int TRADE_FIELDS = 3 + OpenTrade.TAG_WORDS;
    private static final int HISTORY_FIELDS = 7;

    private final StrategyPortfolio portfolio;
    private final long[][] sent;
    private final long[][] sentTrades;
    private final long[][] sentHistories;
    private final int protocol;
    private final long[] current = new long[FIELDS];

    BotView(StrategyPortfolio portfolio, int protocol) {
        this.protocol = protocol;
        this.portfolio = portfolio;
        sent = new long[portfolio.legs().length][FIELDS];
        sentTrades = new long[sent.length][TRADE_FIELDS];
        sentHistories = new long[sent.length][HISTORY_FIELDS];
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
        current[at] = openOrders(leg);
    }

    private static int openOrders(PortfolioLeg leg) {
        int count = 0;
        for (SyntheticOrder order = leg.firstLimitOrder(); order != null; order = leg.nextLimitOrder(order)) {
            count += order.leavesLots() > 0 ? 1 : 0; // during a fill, a filled order has not ended yet
        }
        return count;
    }
}

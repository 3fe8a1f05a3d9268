package io.lockstep.backtest.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.result.Result;
import io.lockstep.events.Decision;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlAttribution;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BacktestEventStreamTest {
    private static final MadeUpMarket MARKET = new MadeUpMarket(200);

    /** Alternates between buying and selling at market. */
    private static Plan plan() {
        return new Plan(
                PlainCell.of(MARKET.instruments(), "test", "test", 1, MARKET.pauseNs()),
                Map.of(),
                (_, context) -> new Strategy() {
                    @Override
                    public void onQuote(Shard shard) {
                        if (context.nowNs() % 500_000_000 == 0) {
                            (shard.position().lots() > 0 ? context.sell(2) : context.buy(2)).market();
                        }
                    }
                },
                new Fees(200, 500, 200, 500),
                new Latency.Bounds(1_000_000, 0, 1_000_000, 0),
                Map.of("USDT", 1_000_000_000_000L));
    }

    private static List<Event> events(StreamStart start, EventListener other) throws IOException {
        final List<Event> events = new ArrayList<>();
        try (EventStream stream = new BacktestEventStream(MARKET, plan(), Backtest.Span.ALL, start)) {
            stream.run(
                    EventListener.of(EventKind.withoutMarketData(), events::add).and(other));
        }
        return events;
    }

    @Test
    void shouldDeliverTheFillsAndPnlOfTheResultAndResumeAtACursor() throws IOException {
        final Result result = Backtest.play(MARKET, List.of(plan()), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst();
        final PnlAttribution pnl = new PnlAttribution();
        final List<Event> events = events(StreamStart.BEGINNING, pnl);

        assertThat(result.dealing().fills()).isGreaterThan(2);
        assertThat(events).filteredOn(Fill.class::isInstance).hasSize((int)
                result.dealing().fills());
        assertThat(events).filteredOn(Decision.class::isInstance).hasSize((int)
                result.funnel().wanted());
        assertThat(pnl.totals().keySet()).extracting(PnlKey::strategy).containsOnly("test");
        assertThat(pnl.totals().values().stream().mapToLong(Pnl::totalUnits).sum())
                .isEqualTo(result.money().profitUnits());

        final int middle = events.size() / 2;
        assertThat(events(StreamStart.after(events.get(middle).cursor()), new PnlAttribution()))
                .isEqualTo(events.subList(middle + 1, events.size()));
    }
}

package io.lockstep.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.OutboxResumeEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class EventDecoderTest {
    private static final Set<EventKind> ALL = EnumSet.allOf(EventKind.class);

    private final ScriptedLog log = new ScriptedLog();

    @BeforeEach
    void trade() {
        log.submit(Side.BUY, 6_000_000, 1_000);
        log.resend();
        log.send(ScriptedLog.GATEWAY, log.begin(new OutboxResumeEncoder()).epoch(1));
        log.fill(1, 601, Side.BUY, 6_000_000, "");
        log.resend();
        log.fill(1, 601, Side.BUY, 6_000_000, "");
        log.quote(0, 6_010_000);
        log.quote(0, 6_010_000);
        log.submit(Side.SELL, 6_010_000, 1_000);
        log.fill(2, 602, Side.SELL, 6_010_000, "");
        log.submit(Side.BUY, 6_010_000, 20_000);
        log.trade(6_010_000, 5);
        log.trade(6_020_000, 1);
        log.resend();
        log.trade(6_000_000, 2);
        log.elapse(Duration.ofMinutes(1));
    }

    @Test
    void shouldWriteAFillInUserUnits() {
        assertThat(new String(EventJson.write(log.events(Fill.class).getLast()), StandardCharsets.UTF_8))
                .isEqualTo("""
{"event":"Fill","cell":"dc2f813ac9720000","position":2300,"index":2,"time":"2023-11-14T22:13:20Z","orderId":2,"attempt":1,\
"shard":{"id":0,"name":"SYMBOL0.spot#0","account":0,"instrument":{"id":0,"name":"SYMBOL0.spot","symbol":"SYMBOL0",\
"venue":"BINANCE_SPOT","baseAsset":"BTC","quoteAsset":"USDT","settleAsset":"USDT"}},"tradeId":"602","side":"SELL",\
"price":"60100.00","quantity":"0.01000","liquidity":"TAKER","fee":"0.00075000","feeAsset":"USDT",\
"realisedPnl":"1.00000000","origin":"ORDER"}""");
    }

    @Test
    void shouldReadBackWhatItWritesAsJson() throws IOException {
        for (final Event event : log.events(Event.class)) {
            assertThat(EventJson.read(EventJson.write(event))).isEqualTo(event);
        }
    }

    @Test
    void shouldReportEachInputOnceAndMarkRepeats() {
        assertThat(log.events(Fill.class)).extracting(Fill::tradeId).containsExactly(601L, 602L);
        assertThat(log.events(ExecutionReported.class))
                .extracting(ExecutionReported::ignoredBecause)
                .containsExactly(null, RejectReason.DUPLICATE_FILL, null);
        assertThat(log.events(AttemptSent.class))
                .extracting(AttemptSent::repeated)
                .containsExactly(false, true, false);
        assertThat(log.events(MarketTrade.class)).hasSize(3);
        assertThat(log.events(Quote.class))
                .extracting(quote -> quote.bid().toPlainString())
                .containsExactly("59999.99", "60099.99");
        assertThat(log.events(InputResult.class))
                .filteredOn(result -> result.principal().equals("alice") && result.sequence() == 3)
                .extracting(result -> result.messageType() + " " + result.writerId() + " " + result.repeated())
                .containsExactly("SubmitOrders 43 false", " 43 true");
    }

    @Test
    void shouldReportRejectionsDecisionsAndBars() {
        assertThat(log.events(OrderRejected.class))
                .extracting(OrderRejected::reason)
                .containsExactly(RejectReason.QUANTITY_ABOVE_MAXIMUM);
        assertThat(log.events(Decision.class))
                .extracting(Decision::reason)
                .containsExactly(null, null, RejectReason.QUANTITY_ABOVE_MAXIMUM);
        assertThat(log.events(Bar.class))
                .extracting(bar -> bar.open() + " " + bar.high() + " " + bar.low() + " " + bar.close() + " "
                        + bar.volume() + " " + bar.complete())
                .containsExactly("60100.00 60200.00 60000.00 60000.00 0.00008 true");
    }

    @Test
    void shouldNumberEventsIndependentlyOfTheSelectedKinds() {
        final List<Event> all = log.events(Event.class);
        assertThat(all).extracting(Event::cursor).isSorted().doesNotHaveDuplicates();
        for (final EventKind kind : EventKind.values()) {
            assertThat(log.events(Set.of(kind), StreamStart.BEGINNING, 0))
                    .isEqualTo(all.stream().filter(kind.type()::isInstance).toList());
        }
    }

    @Test
    void shouldResumeAfterEveryEventWithAndWithoutASnapshot() {
        final List<Event> all = log.events(Event.class);
        for (int i = 0; i < all.size(); i++) {
            final Event last = all.get(i);
            final StreamStart start = StreamStart.resume(last.header().cell(), last.cursor(), last.timeNs());
            final List<Event> rest = all.subList(i + 1, all.size());
            assertThat(log.events(ALL, start, 0)).isEqualTo(rest);
            assertThat(log.events(
                            EnumSet.complementOf(EnumSet.of(EventKind.BAR)),
                            start,
                            last.position() - ScriptedLog.ENTRY_LENGTH))
                    .isEqualTo(rest.stream()
                            .filter(event -> !(event instanceof Bar))
                            .toList());
        }
    }

    @Test
    void shouldMarkABarThatBeganBeforeTheSnapshot() {
        assertThat(log.events(
                        Set.of(EventKind.BAR), StreamStart.BEGINNING, log.position() - 2 * ScriptedLog.ENTRY_LENGTH))
                .singleElement()
                .matches(event -> !((Bar) event).complete());
    }

    @Test
    void shouldBeginWithTheStateAtTheLatestSnapshot() {
        final Set<EventKind> kinds =
                Set.of(EventKind.POSITION_UPDATED, EventKind.QUOTE, EventKind.TRADING_STATE_CHANGED);
        final List<Event> state = log.events(kinds, StreamStart.LATEST_SNAPSHOT, log.position());
        assertThat(state.stream().map(EventKind::of).distinct()).containsExactlyInAnyOrderElementsOf(kinds);
        assertThat(((PositionUpdated) state.getFirst()).realisedPnl()).isEqualByComparingTo("1");
    }

    @Test
    void shouldRefuseACursorOfAnotherCellOrAnotherLog() {
        final String cell = log.events(Fill.class).getFirst().header().cell();
        assertThatThrownBy(() -> log.events(ALL, StreamStart.resume("00000000000000ab", Cursor.endOf(500)), 0))
                .hasMessageStartingWith(
                        "the log belongs to cell " + cell + ", but the reader expects cell 00000000000000ab");
        for (final Cursor cursor : List.of(Cursor.endOf(550), new Cursor(550, 1))) {
            assertThatThrownBy(() -> log.events(ALL, StreamStart.resume(cell, cursor), 0))
                    .hasMessageStartingWith("the log has no entry at position 550");
        }
    }

    @Test
    void shouldRefuseACursorWhoseEntryHasAnotherTimestamp() {
        final Fill fill = log.events(Fill.class).getFirst();
        for (final Cursor cursor : List.of(fill.cursor(), Cursor.endOf(fill.position()))) {
            final StreamStart start = StreamStart.resume(fill.header().cell(), cursor, fill.timeNs() - 1);
            assertThatThrownBy(() -> log.events(ALL, start, 0)).hasMessageContaining("restored from a backup");
        }
    }

    @Test
    void shouldPollInBatchesAndThrowAFailureAfterTheEventsBeforeIt() throws IOException, InterruptedException {
        final EventStream stream = new EventStream() {
            @Override
            public void run(EventListener listener) {
                log.replay(listener, StreamStart.BEGINNING, 0);
                listener.onGap(log.position(), 1_000_000);
            }

            @Override
            public void close() {}
        };
        final List<Event> all = log.events(Event.class);
        final List<Event> polled = new ArrayList<>();
        try (EventPoller poller = new EventPoller(stream, StreamStart.BEGINNING, ALL, 3)) {
            while (polled.size() < all.size()) {
                final EventPoller.Batch batch = poller.poll(2, Duration.ofMinutes(1));
                assertThat(batch.events()).hasSizeBetween(1, 2);
                polled.addAll(batch.events());
                assertThat(all.stream().filter(event -> event.cursor().compareTo(batch.cursor()) <= 0))
                        .isEqualTo(polled);
            }
            assertThatThrownBy(() -> poller.poll(2, Duration.ofMinutes(1)))
                    .isInstanceOf(EventStreamException.class)
                    .hasMessageContaining("retain.readers");
        }
    }

    @Test
    void shouldNameTheExitOfAFill() {
        log.stop(5_000_000, 1_000);
        log.fill(log.events(OrderUpdated.class).getLast().orderId(), 603, Side.SELL, 5_000_000, "USDT");

        assertThat(log.events(Fill.class)).extracting(Fill::exit).containsExactly(null, null, ExitKind.STOP_LOSS);
    }
}

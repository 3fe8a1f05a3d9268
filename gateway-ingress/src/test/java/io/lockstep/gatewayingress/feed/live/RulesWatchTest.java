package io.lockstep.gatewayingress.feed.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.StandIns;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import io.lockstep.process.net.Mailbox;
import io.lockstep.statemachine.engine.market.Instrument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class RulesWatchTest {
    private static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Mailbox mailbox = new Mailbox(64);
    private final AtomicReference<List<FeedInstrument>> listed = new AtomicReference<>(List.of(withStep(1)));
    private final List<FeedInstrument> changed = new ArrayList<>();
    private final List<InstrumentKey> probed = new CopyOnWriteArrayList<>();
    private final Refusals refusals = new Refusals();
    private final RulesWatch watch =
            new RulesWatch(this::load, this::probe, refusals, List.of(withStep(1)), PERIOD_NS, mailbox, changed::add);
    private long nowNs = PERIOD_NS;

    private List<FeedInstrument> load() throws IOException {
        final List<FeedInstrument> now = listed.get();
        if (now.isEmpty()) {
            throw new IOException("away");
        }
        return now;
    }

    private List<FeedInstrument> probe(List<InstrumentKey> keys) throws IOException {
        probed.addAll(keys);
        return load();
    }

    private static FeedInstrument withStep(long ticks) {
        return new FeedInstrument(
                3,
                Venue.BINANCE_USDM,
                InstrumentKind.LINEAR_PERPETUAL,
                "1000SHIBUSDT",
                "1000SHIB",
                "USDT",
                -6,
                0,
                ticks,
                1,
                1,
                1_000,
                0,
                FeedTerms.perpetual("USDT"));
    }

    /** Lets time pass, and what it reads arrive. */
    private void pass(long ns) {
        nowNs += ns;
        watch.poll(nowNs);
        for (int i = 0; i < 10_000 && watch.isReading(); i++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            mailbox.drain(1);
        }
        assertThat(watch.isReading()).isFalse();
    }

    @Test
    void shouldKeepTradingAfterAFinerQuantityStep() {
        pass(0);
        final FeedInstrument old = withStep(1);
        final FeedInstrument finer = new FeedInstrument(
                3, old.venue(), old.kind(), old.symbol(), "1000SHIB", "USDT", -6, -1, 1, 3, 3, 1_000, 0, old.terms());
        listed.set(List.of(finer));
        pass(PERIOD_NS);
        assertThat(changed).containsExactly(finer);
    }

    @Test
    void shouldMarkUnreadableRulesAndKeepARealExpiry() {
        final long expiryNs = TimeUnit.DAYS.toNanos(20_000);
        final FeedInstrument dated = withStep(1).withTerms(withStep(1).terms().withExpiry(expiryNs));
        final FeedInstrument marked = StandIns.unreadable(dated);

        assertThat(Instrument.marksUnreadableRules(expiryNs)).isFalse();
        assertThat(marked.terms().expiryNs()).isEqualTo(expiryNs + 1).matches(Instrument::marksUnreadableRules);
        assertThat(StandIns.unreadable(marked)).isEqualTo(marked);
    }

    @Test
    void shouldKeepTheLastRulesOfAnUnreadableInstrumentUntilItIsReadableOrUnlisted() {
        final InstrumentKey key = new InstrumentKey(3, Venue.BINANCE_USDM, "1000SHIBUSDT");
        pass(0);
        listed.set(List.of(withStep(1).withId(4)));
        assertThat(refusals.read(key, () -> {
                    throw new RulesException("1000SHIBUSDT has no baseAsset");
                }))
                .isEmpty();
        pass(PERIOD_NS);
        assertThat(changed).containsExactly(StandIns.unreadable(withStep(1)));

        refusals.onUnlisted(key, List.of("BTCUSDT", ""));
        pass(60 * SECOND_NS);
        assertThat(changed).hasSize(1);

        listed.set(List.of(withStep(1)));
        assertThat(refusals.read(key, () -> withStep(1))).isPresent();
        pass(60 * SECOND_NS);
        assertThat(changed).hasSize(2).endsWith(withStep(1));

        changed.clear();
        listed.set(List.of(withStep(1).withId(4)));

        refusals.onUnlisted(key, List.of());
        pass(PERIOD_NS);
        assertThat(changed).extracting(each -> each.terms().status()).containsExactly(InstrumentStatus.CLOSED);
    }

    private void closeMarket(long expiryNs) {
        pass(0);
        listed.set(List.of(withStep(1)
                .withTerms(
                        withStep(1).terms().withStatus(InstrumentStatus.CLOSED).withExpiry(expiryNs))));
        pass(PERIOD_NS);
    }

    @Test
    void shouldReadAClosedMarketEveryTenSecondsUntilItTrades() {
        closeMarket(0);
        listed.set(List.of());
        for (int second = 0; second < 30; second++) {
            pass(SECOND_NS);
        }
        assertThat(probed).hasSize(3);

        listed.set(List.of(withStep(1)));
        pass(10 * SECOND_NS);
        assertThat(changed).hasSize(2).endsWith(withStep(1));
        pass(60 * SECOND_NS);
        assertThat(probed).hasSize(4);
    }

    @Test
    void shouldNotPollADelistedMarket() {
        closeMarket(1);
        pass(60 * SECOND_NS);
        assertThat(probed).isEmpty();
    }

    @Test
    void shouldReadAgainAfterAWhile() {
        pass(0);
        listed.set(List.of(withStep(10)));
        pass(PERIOD_NS - 1);
        assertThat(changed).isEmpty();
        pass(1);
        assertThat(changed).containsExactly(withStep(10));
    }

    @Test
    void shouldReadAtOnceAfterTheExchangeWasAway() {
        pass(0);
        watch.onUp(nowNs);
        listed.set(List.of());
        pass(SECOND_NS);
        assertThat(changed).isEmpty();

        watch.onDown();
        watch.onUp(nowNs);
        pass(0); // its streams are there again, the rest is not
        listed.set(List.of(withStep(10)));
        pass(SECOND_NS);
        assertThat(changed).isEmpty();
        pass(RulesWatch.RETRY_NS);
        assertThat(changed).containsExactly(withStep(10));
    }

    @Test
    void shouldCloseWhatIsListedNoMore() {
        pass(0);
        listed.set(List.of(new FeedInstrument(
                4,
                Venue.BINANCE_USDM,
                InstrumentKind.LINEAR_PERPETUAL,
                "BTCUSDT",
                "BTC",
                "USDT",
                -1,
                -3,
                1,
                1,
                1,
                1_000,
                0,
                FeedTerms.perpetual("USDT"))));
        pass(PERIOD_NS);
        assertThat(changed).singleElement().satisfies(closed -> {
            assertThat(closed.instrumentId()).isEqualTo(3);
            assertThat(closed.terms().status()).isEqualTo(InstrumentStatus.CLOSED);
        });
    }

    @Test
    void shouldReadAtOnceAfterARejectionButNotAfterEach() {
        pass(0);
        watch.refresh();
        listed.set(List.of(withStep(10)));
        pass(1);
        assertThat(changed).containsExactly(withStep(10));

        watch.refresh();
        listed.set(List.of(withStep(20)));
        pass(SECOND_NS);
        assertThat(changed).hasSize(1);
        pass(RulesWatch.RETRY_NS);
        assertThat(changed).hasSize(2);
    }
}

package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.InstrumentDefinedDecoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentQueryDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OrderFiltersSetDecoder;
import io.lockstep.codecs.log.OriginDecoder;
import io.lockstep.codecs.log.SourceHelloDecoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.InputRejectedEncoder;
import io.lockstep.codecs.outbox.InstrumentInfoEncoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.process.log.LogWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A feed is started again on another day, with other rules: the log goes on counting as it began. */
class DefinitionsTest {
    private static final int AVA = 4;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** What a log remembers from one day to the next, and whether it tells feeds. */
    private static final class Log {
        private @Nullable Units units;
        private boolean isOld;
        private boolean rejectsStandIns;
        private String symbol = "AVAUSDT";
        private boolean losesAnswers;
    }

    /** One run of a feed on a log that answers at once. */
    private static final class Day {
        private final LogWriter writer = new LogWriter(1, 1, 256 * 1024);
        private final SettledMarket market = new SettledMarket(new MarketDataWriter(writer));
        private final Definitions definitions;
        private final List<String> written = new ArrayList<>();
        private final Log log;
        private final Queue<byte[]> onTheWay = new ArrayDeque<>();
        private long lastSequence;
        private long nowNs = STEP_NS;

        Day(Log log, FeedInstrument... instruments) {
            this.log = log;
            definitions = new Definitions(writer, market, List.of(instruments));
            writer.onSessionOpened(nowNs);
        }

        /** @return whether markets may be told */
        boolean begin() {
            boolean isBegun = false;
            for (int i = 0; i < 500 && !isBegun; i++) {
                step();
                isBegun = definitions.poll();
            }
            return isBegun;
        }

        void step() {
            nowNs += STEP_NS;
            writer.poll(nowNs, (buffer, offset, length) -> {
                final byte[] message = new byte[length];
                buffer.getBytes(offset, message);
                return onTheWay.add(message);
            });
            while (!onTheWay.isEmpty()) {
                take(new UnsafeBuffer(onTheWay.remove()));
            }
        }

        private void take(DirectBuffer buffer) {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
            if (header.templateId() == SourceHelloDecoder.TEMPLATE_ID) {
                writer.onWelcome(nowNs, lastSequence);
                return;
            }
            final long sequence = new OriginDecoder()
                    .wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH)
                    .sequence();
            if (sequence <= lastSequence) {
                writer.onAck(nowNs, lastSequence);
                return;
            }
            lastSequence = sequence;
            final RejectReason refused = apply(buffer, header);
            if (log.losesAnswers) {
                log.losesAnswers = false; // with a leader that died
            } else if (refused == RejectReason.NONE) {
                writer.onAck(nowNs, sequence);
            } else {
                reject(sequence, refused);
            }
        }

        private RejectReason apply(DirectBuffer buffer, MessageHeaderDecoder header) {
            switch (header.templateId()) {
                case InstrumentQueryDecoder.TEMPLATE_ID -> {
                    if (log.isOld) {
                        return RejectReason.NOT_AUTHORISED;
                    } else if (log.units == null) {
                        return RejectReason.UNKNOWN_INSTRUMENT;
                    }
                    tell(log.units);
                }
                case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                    final var defined = new InstrumentDefinedDecoder().wrapAndApplyHeader(buffer, 0, header);
                    final Units units = new Units(defined.priceExponent(), defined.quantityExponent());
                    if (log.units != null && !log.units.equals(units)) {
                        return RejectReason.CONFLICTING_DEFINITION;
                    }
                    if (!defined.baseAsset().equals("AVA")) {
                        written.add("asset '" + defined.baseAsset() + "'");
                        return defined.baseAsset().isEmpty() && !log.rejectsStandIns
                                ? RejectReason.NONE
                                : RejectReason.INVALID_VALUE;
                    }
                    log.units = units;
                    written.add("step " + defined.priceStepTicks() + " of 10^" + defined.priceExponent());
                }
                case OrderFiltersSetDecoder.TEMPLATE_ID -> {
                    if (log.isOld) {
                        return RejectReason.NOT_AUTHORISED;
                    }
                    written.add("prices from "
                            + new OrderFiltersSetDecoder()
                                    .wrapAndApplyHeader(buffer, 0, header)
                                    .minPriceTicks());
                }
                default -> {
                    final var quote = new BestQuoteDecoder().wrapAndApplyHeader(buffer, 0, header);
                    written.add(quote.bidTicks() + " to " + quote.askTicks());
                }
            }
            return RejectReason.NONE;
        }

        private void tell(Units units) {
            if (!log.losesAnswers) {
                final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
                new InstrumentInfoEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .instrumentId(AVA)
                        .venue(io.lockstep.codecs.outbox.Venue.BINANCE_SPOT)
                        .symbol(log.symbol)
                        .priceExponent((byte) units.priceExponent())
                        .quantityExponent((byte) units.quantityExponent());
                definitions.onMessage(buffer, 0);
            }
        }

        private void reject(long sequence, RejectReason reason) {
            final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
            new InputRejectedEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .sourceId(1)
                    .sequence(sequence)
                    .reason(reason);
            definitions.onMessage(buffer, 0);
            writer.onMessage(nowNs, buffer, 0);
        }

        /** As a feed reads them that day, in its own ticks. */
        List<String> quote(long bidTicks, long askTicks) {
            market.bestQuote(nowNs, AVA, 1, bidTicks, 1, askTicks, 1);
            step();
            return written;
        }
    }

    /** Of AVAUSDT, whose price step is a tick. */
    private static FeedInstrument stepOf(int priceExponent) {
        return new FeedInstrument(
                AVA,
                Venue.BINANCE_SPOT,
                InstrumentKind.SPOT,
                "AVAUSDT",
                "AVA",
                "USDT",
                priceExponent,
                -1,
                1,
                1,
                1,
                900_000,
                500_000_000,
                FeedTerms.spot("USDT"));
    }

    @Test
    void shouldGoOnInTheTicksOfTheFirstDay() {
        final Log log = new Log();
        final Day first = new Day(log, stepOf(-3));
        assertThat(first.begin()).isTrue();
        assertThat(first.quote(712, 713)).containsExactly("step 100 of 10^-5", "71200 to 71300");

        final Day finer = new Day(log, stepOf(-4));
        assertThat(finer.begin()).isTrue();
        assertThat(finer.quote(7_121, 7_122)).containsExactly("step 10 of 10^-5", "71210 to 71220");

        final Day coarser = new Day(log, stepOf(-2));
        assertThat(coarser.begin()).isTrue();
        assertThat(coarser.quote(71, 72)).containsExactly("step 1000 of 10^-5", "71000 to 72000");
    }

    @Test
    void shouldTakeFinerStepsWhileItRuns() {
        final Day day = new Day(new Log(), stepOf(-3));
        day.market.hear(Units.withRoomIn(stepOf(-3)));
        assertThat(day.begin()).isTrue();
        assertThat(day.quote(71_200, 71_300)).containsExactly("step 100 of 10^-5", "71200 to 71300");

        day.written.clear();
        day.definitions.change(Objects.requireNonNull(new Units(-5, -1).count(stepOf(-4))));
        assertThat(day.begin()).isTrue();
        assertThat(day.quote(71_210, 71_220)).containsExactly("step 10 of 10^-5", "71210 to 71220");
    }

    @Test
    void shouldSayNothingOfAnInstrumentWhoseStepsBecameTooFine() {
        final Log log = new Log();
        log.units = new Units(-3, -1);
        final Day day = new Day(log, stepOf(-4));
        assertThat(day.begin()).isTrue();
        assertThat(day.quote(7_121, 7_122)).isEmpty();
    }

    @Test
    void shouldCountAsTheRulesDoWhereTheLogIsOld() {
        final Log log = new Log();
        log.isOld = true;
        log.units = new Units(-3, -1);
        final Day same = new Day(log, stepOf(-3));
        assertThat(same.begin()).isTrue();
        assertThat(same.quote(712, 713)).containsExactly("step 1 of 10^-3", "712 to 713");

        final Day finer = new Day(log, stepOf(-4));
        assertThat(finer.begin()).isTrue();
        assertThat(finer.quote(7_121, 7_122)).isEmpty();
    }

    @Test
    void shouldAskAgainWhereTheAnswerWasLost() {
        final Log log = new Log();
        log.units = new Units(-6, -1);
        log.losesAnswers = true;
        final Day day = new Day(log, stepOf(-3));
        assertThat(day.begin()).isTrue();
        assertThat(day.quote(712, 713)).containsExactly("step 1000 of 10^-6", "712000 to 713000");
    }

    @Test
    void shouldSendFiltersInTheTicksOfTheLogAndGoOnIfTheyAreRejected() {
        final FeedFilters none = FeedFilters.NONE;
        final FeedInstrument filtered =
                stepOf(-3).withFilters(new FeedFilters(5, 0, none.marketOrders(), none.sideBands(), none.caps()));
        final Day day = new Day(new Log(), filtered);
        assertThat(day.begin()).isTrue();
        assertThat(day.quote(712, 713)).containsExactly("step 100 of 10^-5", "prices from 500", "71200 to 71300");

        final Log old = new Log();
        old.isOld = true;
        final Day duringAnUpgrade = new Day(old, filtered);
        assertThat(duringAnUpgrade.begin()).isTrue();
        assertThat(duringAnUpgrade.quote(712, 713)).containsExactly("step 1 of 10^-3", "712 to 713");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldContinueWithAStandInIfTheEngineRejectsTheRules(boolean rejectsStandIns) {
        final Log log = new Log();
        log.units = new Units(-5, -1);
        log.rejectsStandIns = rejectsStandIns;
        final FeedInstrument good = stepOf(-3);
        final FeedInstrument garbled = new FeedInstrument(
                AVA, good.venue(), good.kind(), good.symbol(), "x ", "USDT", -3, -1, 1, 1, 1, 9, 0, good.terms());
        final Day day = new Day(log, garbled);
        day.market.hear(garbled);

        assertThat(day.begin()).isTrue();
        assertThat(day.quote(712, 713)).containsExactly("asset 'x '", "asset ''", "71200 to 71300");
    }

    @ParameterizedTest
    @ValueSource(strings = {"AVAUSDT", "OTHERUSDT"})
    void shouldOfferAStandInOnlyForTheSymbolThatTheLogHas(String logged) {
        final Log log = new Log();
        log.units = new Units(-5, -1);
        log.symbol = logged;
        final Day day = new Day(log);
        final InstrumentKey key = new InstrumentKey(AVA, Venue.BINANCE_SPOT, "AVAUSDT");

        assertThat(day.definitions.standIns().find(key)).isEmpty();
        assertThat(day.begin()).isTrue();

        assertThat(day.definitions.standIns().find(key).map(Units::withRoomIn).map(Units::of))
                .isEqualTo(Optional.of(log.units).filter(_ -> logged.equals(key.symbol())));
    }
}

package io.lockstep.archivetools.profit;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.PlainInstrument;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.Strategies;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fees in a third asset, in the report of {@code lockstep pnl}. */
final class ProfitBookTest {
    private static final long NOW_NS = 1_700_000_000_000_000_000L;
    private static final int FEED = 1;
    private static final int GATEWAY = 2;
    private static final int OPERATOR = 3;

    private final ProfitBook book = new ProfitBook(Strategies::create);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    private final long[] sequences = new long[OPERATOR + 1];
    private long position;

    @BeforeEach
    void defineAShard() {
        book.onNewTerm(++position, NOW_NS, 0, 0, Levels.NEWEST);
        open(FEED, "FEED:feed");
        open(GATEWAY, "GATEWAY:gateway-1");
        open(OPERATOR, "OPERATOR:operator");
        send(FEED, PlainInstrument.encode(begin(FEED, new InstrumentDefinedEncoder()), 0, "BTC", 1_000_000));
        send(OPERATOR, begin(OPERATOR, new ShardDefinedEncoder()).positionSide(PositionSide.NET));
    }

    @Test
    void shouldListAFeeThatNothingPricesInItsOwnAsset() {
        roundTrip();

        assertThat(report())
                .contains(
                        "{\"strategy\":\"by hand\",\"asset\":\"BNB\",\"profit\":-0.0015,\"closed\":0,\"open\":0,\"fees\":0.0015,");
    }

    @Test
    void shouldSubtractAFeeAtThePriceWhenItWasPaid() {
        send(FEED, PlainInstrument.encode(begin(FEED, new InstrumentDefinedEncoder()), 1, "BNB", 1_000_000));
        send(FEED, begin(FEED, new FeedStatusEncoder()).instrumentId(1).state(FeedState.SYNCED));
        quoteBnb(60_000);
        roundTrip();
        quoteBnb(70_000);

        assertThat(report())
                .contains("\"asset\":\"USDT\",\"profit\":-0.9,\"closed\":0,\"open\":0,\"fees\":0.9,")
                .doesNotContain("BNB");
    }

    private void quoteBnb(long midTicks) {
        send(
                FEED,
                begin(FEED, new BestQuoteEncoder())
                        .instrumentId(1)
                        .receiveTimeNs(NOW_NS)
                        .venueSequence(midTicks)
                        .bidTicks(midTicks - 1)
                        .bidLots(1)
                        .askTicks(midTicks + 1)
                        .askLots(1));
    }

    private void roundTrip() {
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            send(
                    GATEWAY,
                    begin(GATEWAY, new ExecutionReportEncoder())
                            .kind(ExecutionKind.FILL)
                            .side(side)
                            .liquidity(Liquidity.TAKER)
                            .fillOrigin(FillOrigin.ORDER)
                            .tradeId(position)
                            .priceTicks(6_000_000)
                            .quantityLots(1_000)
                            .feeUnits(75_000)
                            .feeAsset("BNB"));
        }
    }

    private String report() {
        return new ProfitTables(book.finish(), book.firstNs(), book.lastNs()).json();
    }

    private void open(int source, String principal) {
        book.onSessionOpened(++position, NOW_NS, source, principal.getBytes(StandardCharsets.US_ASCII));
        send(
                source,
                new SourceHelloEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .sourceId(source)
                        .writerId(1));
    }

    /** Begins the source's next input, with all other fields 0. */
    private <E extends MessageEncoderFlyweight> E begin(int source, E message) {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(message.sbeBlockLength())
                .templateId(message.sbeTemplateId())
                .schemaId(message.sbeSchemaId())
                .version(message.sbeSchemaVersion());
        new OriginEncoder()
                .wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .sourceId(source)
                .sequence(++sequences[source]);
        message.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return message;
    }

    private void send(int source, MessageEncoderFlyweight message) {
        book.onMessage(
                ++position, NOW_NS, source, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }
}

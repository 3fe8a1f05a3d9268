package io.lockstep.backtest.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.run.MadeUpMarket;
import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.DepthUpdateDecoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Feeds write into a log that an engine has read up to some place, and that is played from there. */
final class TakenNewsTest {
    private static final int WINDOW = 1 << 20;
    private static final int SNAPSHOT_LEVELS = 100;

    private final EngineHost engine =
            new EngineHost(Strategies::create, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {});
    private final Feed one = new Feed(1);
    private final Feed two = new Feed(2);
    private final List<String> taken = new ArrayList<>();
    private TakenNews news = new TakenNews(FeedsThen.of(engine.state(), engine.state()), this::onMessage);
    private boolean isPlayed;
    private long nowNs = 1_700_000_000_000_000_000L;

    /** A process that tells a market, in a session of its own. */
    private final class Feed {
        private final int number;
        private final LogWriter writer;
        private final MarketDataWriter market;

        Feed(int number) {
            this.number = number;
            writer = new LogWriter(number, number, WINDOW);
            market = new MarketDataWriter(writer);
        }

        void begin() {
            final byte[] name = ("FEED:feed-" + number).getBytes(StandardCharsets.US_ASCII);
            engine.onSessionOpened(0, nowNs, number, name);
            writer.onSessionOpened(nowNs);
            send();
            writer.onWelcome(nowNs, 0);
        }

        void send() {
            writer.poll(nowNs++, (buffer, offset, length) -> {
                if (isPlayed) {
                    news.onMessage(0, nowNs, number, buffer, offset, length);
                } else {
                    engine.onMessage(0, nowNs, number, buffer, offset, length);
                }
                return true;
            });
        }

        void state(FeedState state) {
            market.feedState(0, state);
            send();
        }

        void quote(long venueSequence) {
            market.bestQuote(nowNs, 0, venueSequence, 60_000_00, 1, 60_000_10, 1);
            send();
        }

        void trade(long tradeId) {
            market.trade(nowNs, 0, Side.BUY, tradeId, 60_000_00, 1);
            send();
        }
    }

    @BeforeEach
    void begin() {
        engine.onNewTerm(0, Levels.NEWEST);
        one.begin();
        one.market.define(new MadeUpMarket(0).instruments().getFirst());
        one.state(FeedState.SYNCED);
        one.quote(7);
    }

    /** From here on the log is played. */
    private void play() {
        news = new TakenNews(FeedsThen.of(engine.state(), engine.state()), this::onMessage);
        isPlayed = true;
    }

    private void onMessage(DirectBuffer buffer, int offset, int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        taken.add(
                switch (header.wrap(buffer, offset).templateId()) {
                    case BestQuoteDecoder.TEMPLATE_ID ->
                        "quote "
                                + new BestQuoteDecoder()
                                        .wrapAndApplyHeader(buffer, offset, header)
                                        .venueSequence();
                    case TradeDecoder.TEMPLATE_ID ->
                        "trade "
                                + new TradeDecoder()
                                        .wrapAndApplyHeader(buffer, offset, header)
                                        .tradeId();
                    case DepthUpdateDecoder.TEMPLATE_ID ->
                        "depth "
                                + new DepthUpdateDecoder()
                                        .wrapAndApplyHeader(buffer, offset, header)
                                        .venueSequence();
                    default ->
                        new FeedStatusDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .state()
                                .name();
                });
    }

    @Test
    void shouldTakeOnceWhatAFeedSendsAgain() {
        play();
        one.quote(8);
        one.trade(1);
        one.writer.onNewLeader(nowNs);
        one.send();
        one.quote(9);

        assertThat(taken).containsExactly("quote 8", "trade 1", "quote 9");
    }

    @Test
    void shouldTakeWhatTheVenueSaidFromTheFeedThatTellsItFirst() {
        two.begin();
        two.state(FeedState.SYNCED);
        play();
        one.quote(8);
        two.quote(7);
        two.quote(8);
        two.quote(9);
        one.quote(9);

        assertThat(taken).containsExactly("quote 8", "quote 9");
    }

    @Test
    void shouldKnowTheMarketAsLongAsAFeedDoes() {
        play();
        two.begin();
        two.state(FeedState.SYNCED);
        one.state(FeedState.STALE);
        two.quote(8);
        news.onSessionClosed(0, nowNs, 2);

        assertThat(taken).containsExactly("SYNCED", "SYNCED", "quote 8", "STALE");
    }

    /** Messages of another feed stand between those of a long update, and it is told whole all the same. */
    @Test
    void shouldPassALongUpdateOnWhole() {
        two.begin();
        two.state(FeedState.SYNCHRONISING);
        play();
        one.market.depthBegin(nowNs, 0, 10, true);
        for (int level = 1; level <= SNAPSHOT_LEVELS; level++) {
            one.market.depthLevel(Side.BUY, 60_000_00 - 10L * level, 1);
        }
        one.market.depthEnd();
        one.writer.poll(nowNs, new LogWriter.Ingress() {
            private boolean isBegun;

            @Override
            public boolean offer(DirectBuffer buffer, int offset, int length) {
                if (isBegun) {
                    return false;
                }
                isBegun = true;
                news.onMessage(0, nowNs, 1, buffer, offset, length);
                return true;
            }
        });
        two.quote(11);
        one.send();

        assertThat(taken).containsExactly("quote 11", "depth 10", "depth 10");
    }
}

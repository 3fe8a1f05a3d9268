package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.archivetools.history.Replay;
import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.LevelRaisedEncoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.services.JarBuilder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.Phase;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The newest behaviour level keeps the stops of a released cell, and the decisions of released tick strategies. */
final class OwnedPositionsUpgradeTest {
    private static final int LEVEL = Levels.NEWEST;
    private static final int OPERATOR = 250;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"32803a2b, 7, 0", "ea694203, 6, 0", "67b43260, 5, 3"})
    void shouldKeepEveryStopAndBackstop(String release, int stops, int hedges)
            throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file(release + "/cell.tar.xz"), directory);
        final Map<String, String> released = JsonFields.of(
                        Files.readString(StoredFolder.file(release + "/verify.json")))
                .values();
        final Path archive = directory.resolve("node-0/archive");
        final Replay replay = new Replay(KeptStrategies.besideArchive(archive), (_, _, _, _) -> {}, (_, _, _) -> {});
        new LogReader(archive, true).read(Long.MAX_VALUE, new LogFrames(replay));
        final EngineHost host = replay.host();
        assertThat("%016x".formatted(host.hash())).isEqualTo(released.get("members[0].stateHash"));
        final List<OwnedPosition> before = positions(host);
        assertThat(before)
                .filteredOn(each -> each.state() != StopState.NONE)
                .hasSize(stops)
                .allMatch(each ->
                        each.state() == StopState.ARMED && each.backstop().state() == BackstopState.CONFIRMED);
        final List<Long> requests = outboxSequences(host);

        raiseLevel(host);
        assertThat(host.state().levels().current()).isEqualTo(LEVEL);
        for (final EngineHost each :
                List.of(host, replay.copy(null, (_, _, _, _) -> {}).host())) {
            each.onTimer(each.position() + 1, each.state().clock().nowNs() + 2_000_000_000L);
            assertThat(positions(each)).isEqualTo(before);
            assertThat(HedgeFigures.positions(each.state()))
                    .filteredOn(position -> position.phase() == Phase.HOLDING)
                    .hasSize(hedges);
            assertThat(outboxSequences(each))
                    .as("nothing is placed or cancelled")
                    .isEqualTo(requests);
        }
    }

    @Test
    void shouldReportTheHedgesThatTheReleaseReported() throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file("67b43260/cell.tar.xz"), directory);
        final ObjectMapper json = new ObjectMapper();
        final JsonNode released =
                json.readTree(StoredFolder.file("67b43260/cell-hedges.json").toFile());
        final Path archive = directory.resolve("node-0/archive");
        final Replay replay = new Replay(KeptStrategies.besideArchive(archive), (_, _, _, _) -> {}, (_, _, _) -> {});
        new LogReader(archive, true).read(released.required("position").asLong(), new LogFrames(replay));

        assertThat(HedgeFigures.of(replay.host().state()))
                .hasSize(3)
                .usingRecursiveComparison()
                .withComparatorForType(BigDecimal::compareTo, BigDecimal.class)
                .isEqualTo(List.of(json.treeToValue(released.required("data"), HedgeFigures[].class)));
    }

    private static List<OwnedPosition> positions(EngineHost host) {
        return List.of(new Protection(host.state()).positions());
    }

    private static List<Long> outboxSequences(EngineHost host) {
        return List.of(
                host.state().accounts().get(0).lastSequence(),
                host.state().accounts().get(1).lastSequence());
    }

    private static void raiseLevel(EngineHost host) {
        for (int member = 0; member < 3; member++) {
            host.onNewTerm(member, LEVEL);
        }
        host.onSessionOpened(host.position() + 1, 0, OPERATOR, "OPERATOR:alice".getBytes(StandardCharsets.US_ASCII));
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        send(
                host,
                new SourceHelloEncoder()
                        .wrapAndApplyHeader(new UnsafeBuffer(new byte[64]), 0, header)
                        .sourceId(OPERATOR)
                        .writerId(1));
        final LevelRaisedEncoder raise = new LevelRaisedEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(new byte[64]), 0, header)
                .level(LEVEL);
        raise.origin().sourceId(OPERATOR).sequence(1);
        send(host, raise);
    }

    private static void send(EngineHost host, MessageEncoderFlyweight input) {
        host.onMessage(
                host.position() + 1,
                0,
                OPERATOR,
                input.buffer(),
                0,
                MessageHeaderEncoder.ENCODED_LENGTH + input.encodedLength());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ema-rsi", "grid-dca", "pair-z"})
    void shouldMakeTheSameFillsAloneOnAShard(String name) throws IOException {
        final boolean isPair = name.equals("pair-z");
        final PastMarket market = Sources.open(
                isPair
                        ? List.of(perpetual("BTCUSDT"), perpetual("ETHUSDT"))
                        : List.of(StoredFolder.file("7392738b/files/BTCUSDT-1h.converted")
                                .toString()),
                List.of());
        final StrategyJars jars = StrategyJars.of(StoredFolder.file("7392738b/strategies/" + name + ".jar"));
        final Plan plan = plan(market, jars, name);

        final Result released = play(market, plan, LEVEL - 1);
        final Result current = play(market, plan, LEVEL);
        assertThat(current.dealing().fillList())
                .hasSizeGreaterThan(10)
                .isEqualTo(released.dealing().fillList());
        assertThat(current.money()).isEqualTo(released.money());
    }

    private static Plan plan(PastMarket market, StrategyJars jars, String name) {
        return new Plan(
                PlainCell.of(
                        market.instruments(),
                        jars.resolve(name),
                        name,
                        market.instruments().size() == 2,
                        market.pauseNs()),
                Map.of(),
                jars,
                new Fees(1_000, 1_000, 200, 500),
                new Latency.Bounds(3_000_000, 0, 3_000_000, 0),
                Map.of("USDT", 10_000_000_000_000L));
    }

    private static Result play(PastMarket market, Plan plan, int level) throws IOException {
        final Cell.Opener opener = (startNs, settings, strategies) -> {
            final PaperCell cell = new PaperCell(startNs, settings, strategies);
            cell.engine().levels().restore(level);
            return cell;
        };
        return play(market, plan, opener);
    }

    private static Result play(PastMarket market, Plan plan, Cell.Opener opener) throws IOException {
        return Backtest.play(market, opener, List.of(plan), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst();
    }

    /** Writes hourly candles: a trend that all symbols share, with noise of their own. */
    private String perpetual(String symbol) throws IOException {
        final Random trend = new Random(1);
        final Random noise = new Random(symbol.hashCode());
        final List<String> rows = new ArrayList<>(List.of("time,open,high,low,close,volume"));
        int common = 3_000;
        int open = common;
        for (int hour = 0; hour < 1_000; hour++) {
            common += trend.nextInt(-20, 21);
            final int close = common + noise.nextInt(-15, 16);
            rows.add(String.format(
                    Locale.ROOT,
                    "%s,%d,%d,%d,%d,10000",
                    Instant.ofEpochSecond(1_704_067_200L + 3_600L * hour),
                    open,
                    Math.max(open, close),
                    Math.min(open, close),
                    close));
            open = close;
        }
        return Files.write(directory.resolve(symbol + "-1h-futures.csv"), rows).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"c.shard().position()", "((Reader) Shard::position).of(c.shard())"})
    void shouldShowAJarOnlyItsOwnPosition(String position) throws IOException {
        final String source = """
                import io.lockstep.statemachine.engine.Shard;
                import io.lockstep.statemachine.engine.ledger.Position;
                import io.lockstep.statemachine.engine.strategy.*;
                public final class Looker implements Strategy {
                    interface Reader { Position of(Shard shard); }
                    final StrategyContext c;
                    public Looker(StrategyContext c) { this.c = c; c.bars("1 h"); }
                    public void onBar(Bars bar) {
                        if (%s.lots() == 0) c.buy(c.lotsWorth(3000_00000000L, bar.closeTicks())).market();
                    }
                }
                """.formatted(position);
        final StrategyJars jars = StrategyJars.of(JarBuilder.build("Looker", source, directory));
        final PastMarket market = Sources.open(List.of(perpetual("BTCUSDT")), List.of());
        final List<Shard> shards = new ArrayList<>();
        play(market, plan(market, jars, "looker"), (startNs, settings, strategies) -> {
            final PaperCell cell = new PaperCell(startNs, settings, strategies);
            shards.add(cell.engine().shards().get(0));
            final long ticks =
                    Decimals.parse("3000", settings.instruments().getFirst().priceExponent());
            cell.market().feedState(0, FeedState.SYNCED);
            cell.market().bestQuote(startNs, 0, 0, ticks - 1, 1_000_000_000, ticks, 1_000_000_000);
            cell.commands().execute(PlaceOrder.limit("0", Side.BUY, "2", "3100"));
            return cell;
        });

        assertThat(shards.getFirst().owners().units(Owner.OPERATOR)).isEqualTo(200_000_000);
        assertThat(shards.getFirst().owners().units(0)).as("one purchase").isBetween(90_000_000L, 110_000_000L);
    }
}

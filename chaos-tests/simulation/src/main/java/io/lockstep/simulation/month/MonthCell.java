package io.lockstep.simulation.month;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.SetStop;
import io.lockstep.gatewayegress.GracefulShutdown;
import io.lockstep.gatewayegress.account.AccountGateway;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.SettledMarket;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.simulation.world.CommandText;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.strategy.Strategies;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The engine, one of two gateways, a feed and two operators at a {@link StrictExchange}. Instrument and shard ids are equal. */
final class MonthCell implements AutoCloseable {
    static final long SECOND = VirtualTime.SECOND;

    private static final long TICK_NS = SECOND / 20;
    private static final long SLOW_TICK_NS = 8 * TICK_NS;

    final VirtualTime time = new VirtualTime();
    final StrictExchange exchange;
    final MonthLog log;
    private final Path directory;
    private final MonthLog.Session feed;
    private final MarketDataWriter prices;
    private final SettledMarket settled;
    private final Operators operators;
    /** By account. */
    private final List<StrictExchange> exchanges = new ArrayList<>();

    private final List<GatewayPair> gateways = new ArrayList<>();

    /** That of the first account, while it runs. */
    private @Nullable MonthGateway gateway;

    private boolean isSlow;

    MonthCell(Venue market, int symbols, long responseNs, Path directory, @Nullable Consumer<String> story) {
        this(market, symbols, -8, responseNs, directory, story);
    }

    /** @param lotExponent a lot of the log is 10 to this power of a coin; the venue counts in 10^-8 */
    MonthCell(
            Venue market,
            int symbols,
            int lotExponent,
            long responseNs,
            Path directory,
            @Nullable Consumer<String> story) {
        this.directory = directory;
        exchange = new StrictExchange(time, market, symbols, responseNs);
        log = new MonthLog(time, Levels.NEWEST, Strategies::create, story);
        exchanges.add(exchange);
        gateways.add(new GatewayPair(0, time, log, exchange, directory));
        feed = log.open("FEED:feed", 1);
        prices = new MarketDataWriter(feed.writer);
        settled = new SettledMarket(prices);
        IntStream.range(0, symbols).forEach(id -> settled.settle(id, new Units(-2, lotExponent)));
        operators = new Operators(log, time);
        IntStream.range(0, symbols).forEach(this::readRules);
        operators.setCellLimits();
    }

    void readRules(int id) {
        require(settled.define(exchange.definition(id)), "the feed has skipped instrument " + id);
        prices.poll();
        feed.flush();
    }

    void addShard(int id) {
        operators.addShard(id, 0);
    }

    /** Adds an account with a gateway, and a shard for the exchange's only instrument. */
    void addExchange(StrictExchange other) {
        final FeedInstrument instrument = other.definition(0);
        settled.settle(instrument.instrumentId(), new Units(-2, -3));
        settled.define(instrument);
        exchanges.add(other);
        publishPrices();
        operators.addShard(instrument.instrumentId(), gateways.size());
        gateways.add(new GatewayPair(gateways.size(), time, log, other, directory));
        gateways.getLast().start(false);
    }

    void startGateway(boolean isOther) {
        gateways.getFirst().start(isOther);
        gateway = gateways.getFirst().running();
    }

    List<String> shutDownGateway(GracefulShutdown.Policy policy) {
        final List<String> warnings = Objects.requireNonNull(gateway).shutDown(policy, this::tick);
        killGateway();
        return warnings;
    }

    void killGateway() {
        gateways.getFirst().kill();
        gateway = null;
    }

    AccountGateway gateway() {
        return Objects.requireNonNull(gateway).account;
    }

    /** A round trip then takes about a second. */
    void setSlow(boolean slow) {
        isSlow = slow;
    }

    void command(Class<? extends OperatorCommand> type, String arguments) {
        command(CommandText.parse(type, arguments));
    }

    void command(OperatorCommand command) {
        operators.command(command);
    }

    RejectReason buy(int id, long units) {
        return operators.attempt(CommandText.parse(
                PlaceOrder.class, "side=BUY type=MARKET shard=" + id + " quantity=" + BigDecimal.valueOf(units, 8)));
    }

    /** 5% below the price. */
    void setStop(int id) {
        command(new SetStop(Integer.toString(id), null, Long.toString(exchange.ticks[id] * 95 / 10_000)));
    }

    Shard shard(int id) {
        return log.state().shards().get(id);
    }

    /** Those of the first account. */
    List<Shard> shards() {
        return IntStream.range(0, log.state().shards().end())
                .filter(id -> log.state().shards().find(id) != null)
                .mapToObj(this::shard)
                .filter(shard -> shard.account().accountId() == 0)
                .toList();
    }

    List<OwnedPosition> positions() {
        return List.of(new Protection(log.state()).positions());
    }

    long stepUnits(int id) {
        return shard(id).instrument().quantityStepLots()
                * shard(id).instrument().unitsPerLot();
    }

    boolean isFlat(int id) {
        return Math.abs(shard(id).position().lots()) < shard(id).instrument().quantityStepLots();
    }

    /** Only the venue runs meanwhile, and pays funding. A gateway that is alive finds its lease and connections expired. */
    void skip(long durationNs) {
        for (long leftNs = durationNs; leftNs > 0; leftNs -= StrictExchange.FUNDING_NS) {
            time.advance(Math.min(leftNs, StrictExchange.FUNDING_NS));
            for (StrictExchange each : exchanges) {
                each.poll();
                each.publish(each.venue.marketData());
            }
        }
    }

    void run(int seconds) {
        for (long i = 0; i < seconds * SECOND / TICK_NS; i++) {
            tick();
        }
    }

    /** Returns how long it took. */
    long await(int maxSeconds, String what, BooleanSupplier condition) {
        final long startNs = time.nowNs();
        while (!condition.getAsBoolean()) {
            if (time.nowNs() - startNs > maxSeconds * SECOND) {
                throw new IllegalStateException("not within " + maxSeconds + " s: " + what);
            }
            tick();
        }
        return time.nowNs() - startNs;
    }

    /** Until the gateway trades, and the ledger has been compared with holdings from after this call. */
    void awaitComparison() {
        final long startNs = time.nowNs();
        await(
                300,
                "a comparison with the venue",
                () -> gateway().isTrading()
                        && log.state().accounts().get(0).bookmark().comparedNs() > startNs + 3 * SECOND);
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }

    void publishPrices() {
        for (StrictExchange each : exchanges) {
            each.publish(each.venue.marketData());
            each.publish(settled);
        }
        prices.poll();
        feed.flush();
    }

    void tick() {
        time.advance(TICK_NS);
        final boolean carries = !isSlow || time.nowNs() % SLOW_TICK_NS == 0;
        if (carries) {
            gateways.forEach(GatewayPair::sendRequests);
        }
        exchanges.forEach(StrictExchange::poll);
        log.tick();
        if (time.nowNs() % (2 * SECOND) == 0) {
            publishPrices();
        }
        gateways.forEach(each -> each.poll(carries));
    }

    @Override
    public void close() {
        gateways.forEach(GatewayPair::kill);
    }
}

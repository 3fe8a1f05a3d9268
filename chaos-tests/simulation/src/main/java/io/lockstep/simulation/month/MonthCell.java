package io.lockstep.simulation.month;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.DecideChange;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.SetStop;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.gatewayegress.GracefulShutdown;
import io.lockstep.gatewayegress.account.AccountGateway;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.SettledMarket;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.simulation.world.CommandText;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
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
    private final MonthLog.Session operator;
    private final MonthLog.Session approver;
    private final CommandValidator validator;
    private @Nullable MonthGateway gateway;
    private int gatewayId = 1;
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
        log = new MonthLog(time, story);
        feed = log.open("FEED:feed", 1);
        prices = new MarketDataWriter(feed.writer);
        settled = new SettledMarket(prices);
        IntStream.range(0, symbols).forEach(id -> settled.settle(id, new Units(-2, lotExponent)));
        operator = log.open("OPERATOR:one", 2);
        approver = log.open("OPERATOR:two", 3);
        validator = new CommandValidator(
                new EngineQueries(log), Conventions.JSON.strict(Harness.SIMULATION.isStrict()), time::nowNs);
        IntStream.range(0, symbols).forEach(this::readRules);
        Harness.SIMULATION
                .cellLimits(BigDecimal.valueOf(StrictExchange.WALLET_USDT))
                .values()
                .forEach(this::command);
    }

    void readRules(int id) {
        require(settled.define(exchange.definition(id)), "the feed has skipped instrument " + id);
        prices.poll();
        feed.flush();
    }

    void addShard(int id) {
        command(DefineShard.class, "id=" + id + " account=0 instrument=" + id);
        final CellConfig.Limits limits = Harness.SIMULATION.pairLimits(BigDecimal.valueOf(StrictExchange.WALLET_USDT));
        command(new SetShardLimits(
                Integer.toString(id),
                limits.maxOrder(),
                limits.maxOrderNotional(),
                limits.priceCollarPpm() + "ppm",
                limits.maxPosition(),
                Long.toString(limits.maxOrders()),
                limits.windowNs() + "ns",
                limits.staleAfterNs() + "ns",
                limits.placeWithinNs() + "ns"));
        command(SetLimit.class, "limit=GROSS_EXPOSURE_UNITS shard=" + id + " value=" + limits.maxPositionNotional());
    }

    void startGateway(boolean isOther) {
        gatewayId = isOther ? 3 - gatewayId : gatewayId;
        try {
            gateway = new MonthGateway(gatewayId, time, log, exchange, directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> shutDownGateway(GracefulShutdown.Policy policy) {
        final List<String> warnings = Objects.requireNonNull(gateway).shutDown(policy, this::tick);
        killGateway();
        return warnings;
    }

    void killGateway() {
        try {
            if (gateway != null) {
                gateway.kill();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        final RejectReason reason = attempt(command);
        require(reason == RejectReason.NONE, command + " was rejected with " + reason);
    }

    /** The second operator approves what needs it. */
    private RejectReason attempt(OperatorCommand command) {
        log.note(command.toString().replaceAll(", \\w+=(null|false)", ""));
        final RejectReason reason = operator.send(validator.validate(command).input());
        return reason != RejectReason.SECOND_PERSON
                ? reason
                : approver.send(validator
                        .validate(new DecideChange(log.state().changes().lastChangeId(), DecideChange.Decision.APPROVE))
                        .input());
    }

    RejectReason buy(int id, long units) {
        return attempt(CommandText.parse(
                PlaceOrder.class, "side=BUY type=MARKET shard=" + id + " quantity=" + BigDecimal.valueOf(units, 8)));
    }

    /** 5% below the price. */
    void setStop(int id) {
        command(new SetStop(Integer.toString(id), null, Long.toString(exchange.ticks[id] * 95 / 10_000)));
    }

    Shard shard(int id) {
        return log.state().shards().get(id);
    }

    List<Shard> shards() {
        return IntStream.range(0, log.state().shards().end())
                .filter(id -> log.state().shards().find(id) != null)
                .mapToObj(this::shard)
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
            exchange.poll();
            exchange.publish(exchange.venue.marketData());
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
        exchange.publish(exchange.venue.marketData());
        exchange.publish(settled);
        prices.poll();
        feed.flush();
    }

    void tick() {
        time.advance(TICK_NS);
        final boolean carries = !isSlow || time.nowNs() % SLOW_TICK_NS == 0;
        if (gateway != null && carries) {
            gateway.sendRequests();
        }
        exchange.poll();
        log.tick();
        if (time.nowNs() % (2 * SECOND) == 0) {
            publishPrices();
        }
        if (gateway != null) {
            if (carries) {
                gateway.receiveResponses();
            }
            gateway.poll();
        }
    }

    @Override
    public void close() {
        killGateway();
    }
}

package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.PlainOrder;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.AmendOrderEncoder;
import io.lockstep.codecs.log.CancelAllEncoder;
import io.lockstep.codecs.log.CancelOrderEncoder;
import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.CheckpointRequestEncoder;
import io.lockstep.codecs.log.DirectoryQueryEncoder;
import io.lockstep.codecs.log.LevelRaisedEncoder;
import io.lockstep.codecs.log.ParametersQueryEncoder;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.codecs.log.TradingStateSetEncoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * What an operator can say, in people's names and numbers. What a name stands for, and in which unit a number counts, is
 * asked of the cell that the command goes to. Each waits for the answer and returns what was done, for people; a rejection is
 * an {@link IOException}.
 */
public final class Commands {

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** So long a member may take to report a checkpoint. */
    private static final long REPORTS_NS = TimeUnit.SECONDS.toNanos(3);

    private final Desk desk;
    private final long patienceNs;
    private final List<String> warnings = new ArrayList<>();
    private @Nullable Directory directory;

    /** @param patienceNs how long a feed may take to define instruments, and members to say what their build knows */
    public Commands(Desk desk, long patienceNs) {
        this.desk = desk;
        this.patienceNs = patienceNs;
    }

    /** For a cell whose directory is already known. */
    Commands(Desk desk, Directory directory) {
        this(desk, REPORTS_NS);
        this.directory = directory;
    }

    long patienceNs() {
        return patienceNs;
    }

    /**
     * What there is in the cell; asked for once.
     *
     * @throws IOException where the cell does not tell in time
     */
    Directory directory() throws IOException {
        final long untilNs = System.nanoTime() + patienceNs;
        while (directory == null) {
            desk.told().forget();
            final RejectReason reason = desk.carryOut(desk.begin(new DirectoryQueryEncoder()));
            directory = desk.told().directory();
            if (directory == null && System.nanoTime() > untilNs) {
                throw new IOException(
                        reason == RejectReason.MALFORMED
                                ? "a member runs an older build that cannot answer queries: upgrade all members to this build"
                                        + " first"
                                : "the cell did not tell what there is in time: " + reason);
            }
            if (directory == null) {
                checkpoint(); // with their reports members say what their build knows
                LockSupport.parkNanos(RETRY_NS);
            }
        }
        return directory;
    }

    /** Warnings about the values of the commands so far. */
    List<String> warnings() {
        return warnings;
    }

    /** @param value with or without a unit, as {@link Unit} reads it */
    public String set(String strategyName, String parameter, String value) throws IOException {
        final Directory.Strategy strategy = directory().strategy(strategyName);
        final Directory.Shard shard = directory().shard(Integer.toString(strategy.shardId()));
        final DirectoryReader.Parameter before = parameter(strategy, parameter);
        final Unit unit = shard.unit(before.name());
        final long number = parse(unit, before.name() + " of " + strategy.name(), value, before.min(), before.max());
        set(strategy, before.name(), number);
        return strategy.name() + ": " + before.name() + " " + unit.format(before.value()) + " → " + unit.format(number);
    }

    void set(Directory.Strategy strategy, String parameter, long value) throws IOException {
        final StrategyParameterSetEncoder set = desk.begin(new StrategyParameterSetEncoder());
        must(
                parameter + " of " + strategy.name(),
                desk.carryOut(set.strategyId(strategy.id())
                        .value(value)
                        .parameter(parameter)
                        .target(strategy.digest())));
    }

    private DirectoryReader.Parameter parameter(Directory.Strategy strategy, String name) throws IOException {
        final List<DirectoryReader.Parameter> parameters = parameters(strategy);
        return parameters.stream()
                .filter(parameter -> parameter.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IOException(strategy.name() + " has no parameter " + name + ", only "
                        + parameters.stream()
                                .map(DirectoryReader.Parameter::name)
                                .toList()));
    }

    /** With their values now. */
    List<DirectoryReader.Parameter> parameters(Directory.Strategy strategy) throws IOException {
        final long untilNs = System.nanoTime() + patienceNs;
        while (System.nanoTime() < untilNs) {
            desk.told().forget();
            final ParametersQueryEncoder query = desk.begin(new ParametersQueryEncoder());
            must("parameters of " + strategy.name(), desk.carryOut(query.strategyId(strategy.id())));
            final List<DirectoryReader.Parameter> parameters = desk.told().parameters();
            if (parameters != null) {
                return parameters;
            }
        }
        throw new IOException("the cell did not tell the parameters of " + strategy.name() + " in time");
    }

    public String tell(String strategyName, StrategyAction action) throws IOException {
        final Directory.Strategy strategy = directory().strategy(strategyName);
        must(words(action) + " " + strategy.name(), command(strategy, action));
        return strategy.name() + ": " + words(action);
    }

    RejectReason command(Directory.Strategy strategy, StrategyAction action) throws IOException {
        final StrategyCommandEncoder command = desk.begin(new StrategyCommandEncoder());
        return desk.carryOut(command.strategyId(strategy.id()).action(action).target(strategy.digest()));
    }

    private static String words(StrategyAction action) {
        return switch (action) {
            case START -> "start";
            case STOP -> "stop";
            case PAUSE -> "pause";
            case RESUME -> "resume";
            case GRACEFUL_EXIT -> "exit";
            case FORCE_EXIT -> "exit at market";
            case SBE_UNKNOWN, NULL_VAL -> "nothing";
        };
    }

    /** Halts trading in the whole cell. */
    public void halt() throws IOException {
        trading(TradingState.HALTED, Directory.Target.EVERYTHING);
    }

    /** Ends {@link #halt}, with the four-eyes approval of another operator. */
    public void resume(Commands approver) throws IOException {
        try {
            trading(TradingState.ACTIVE, Directory.Target.EVERYTHING);
        } catch (IOException e) {
            if (desk.pendingChange() == 0) {
                throw e;
            }
            approver.decide(desk.pendingChange(), true);
        }
    }

    /** The kill switch, and back. */
    String trading(TradingState state, Directory.Target target) throws IOException {
        final TradingStateSetEncoder set = desk.begin(new TradingStateSetEncoder());
        must(
                "trading " + state + " on " + target.name(),
                desk.carryOut(set.state(state)
                        .scopeKind(target.scope())
                        .scopeId(target.id())
                        .target(target.digest())));
        return target.name() + ": trading is " + state;
    }

    /** One order by itself. */
    String submit(String shardName, Side side, String quantity, OrderOptions wanted) throws IOException {
        final Directory.Shard shard = directory().shard(shardName);
        final long lots = positive(shard.quantities(), "the quantity", quantity);
        final long priceTicks = positive(shard.prices(), "--price", wanted.price);
        final long triggerTicks =
                positive(shard.prices(), wanted.stop == null ? "--take-profit" : "--stop", wanted.trigger());
        final long displayLots = positive(shard.quantities(), "--show", wanted.show);
        final SubmitOrdersEncoder submit = desk.begin(new SubmitOrdersEncoder());
        PlainOrder.encode(submit, shard.id(), side, wanted.type(), wanted.timeInForce(), priceTicks, lots)
                .triggerBy(wanted.triggeredBy())
                .triggerTicks(triggerTicks)
                .trailingPpm(wanted.trailingPpm())
                .algorithm(wanted.algorithm())
                .displayLots(displayLots)
                .durationNs(wanted.twapNs())
                .slices(wanted.slices)
                .retries(wanted.retries)
                .expiresNs(wanted.lifetimeNs() == 0 ? 0 : ProcessClock.epochNs() + wanted.lifetimeNs())
                .target(shard.digest())
                .flags()
                .clear()
                .postOnly(wanted.postOnly)
                .reduceOnly(wanted.reduceOnly);
        must("order", desk.carryOut(submit));
        final Long order = desk.latestOrder();
        return (order == null ? "an order" : "order " + order) + " submitted: " + side + " "
                + shard.quantities().format(lots) + " on " + shard.name()
                + wanted.text(shard.prices(), priceTicks, triggerTicks);
    }

    /** Changes an order; null leaves what is. */
    String amend(
            long orderId, String shardName, @Nullable String price, @Nullable String quantity, @Nullable String trigger)
            throws IOException {
        final Directory.Shard shard = directory().shard(shardName);
        if (price == null && quantity == null && trigger == null) {
            throw new IOException("nothing to amend: give --price, --quantity or --trigger");
        }
        final long priceTicks = positive(shard.prices(), "--price", price);
        final long lots = positive(shard.quantities(), "--quantity", quantity);
        final long triggerTicks = positive(shard.prices(), "--trigger", trigger);
        final AmendOrderEncoder amend = desk.begin(new AmendOrderEncoder());
        must(
                "amendment of order " + orderId + " on " + shard.name(),
                desk.carryOut(amend.orderId(orderId)
                        .priceTicks(priceTicks)
                        .quantityLots(lots)
                        .triggerTicks(triggerTicks)
                        .target(shard.digest())));
        return "order " + orderId + " on " + shard.name() + ": amended"
                + (price == null ? "" : ", price " + shard.prices().format(priceTicks))
                + (quantity == null ? "" : ", quantity " + shard.quantities().format(lots))
                + (trigger == null ? "" : ", trigger " + shard.prices().format(triggerTicks));
    }

    /** Sets a limit of the whole cell. */
    public String limit(RiskLimit limit, String value) throws IOException {
        return limit(limit, value, Directory.Target.EVERYTHING);
    }

    /** Cancels every open order of the cell. */
    public String cancelAll() throws IOException {
        return cancelAll(Directory.Target.EVERYTHING);
    }

    /** Cancels every open order of a scope. */
    String cancelAll(Directory.Target target) throws IOException {
        final CancelAllEncoder cancel = desk.begin(new CancelAllEncoder());
        must(
                "cancel all of " + target.name(),
                desk.carryOut(
                        cancel.scopeKind(target.scope()).scopeId(target.id()).target(target.digest())));
        return target.name() + ": all open orders are being cancelled";
    }

    /** Messages use 0 for a value that was not given, so a given 0 must not reach them. */
    private long positive(Unit unit, String name, @Nullable String text) throws IOException {
        return text == null ? 0 : parse(unit, name, text, 1, Long.MAX_VALUE);
    }

    public String cancel(long orderId) throws IOException {
        final CancelOrderEncoder cancel = desk.begin(new CancelOrderEncoder());
        must("cancel " + orderId, desk.carryOut(cancel.orderId(orderId)));
        return "order " + orderId + ": is being cancelled";
    }

    /**
     * Sets a limit of a scope.
     *
     * @param value with or without a unit, as {@link Unit} reads it; null removes the limit
     */
    String limit(RiskLimit limit, @Nullable String value, Directory.Target target) throws IOException {
        final Unit unit = Unit.of(limit.name());
        final long number = value == null ? -1 : parse(unit, limit.name(), value, -1, Long.MAX_VALUE);
        final RiskLimitSetEncoder set = desk.begin(new RiskLimitSetEncoder());
        must(
                limit + " of " + target.name(),
                desk.carryOut(set.limitKind(limit)
                        .value(number)
                        .scopeKind(target.scope())
                        .scopeId(target.id())
                        .target(target.digest())));
        return target.name() + ": " + limit + " is " + (number == -1 ? "none" : unit.format(number));
    }

    /** Consents to a change of somebody else's that waits, or drops one. */
    String decide(long changeId, boolean approved) throws IOException {
        final ChangeDecidedEncoder decided = desk.begin(new ChangeDecidedEncoder());
        must("change " + changeId, desk.carryOut(decided.changeId(changeId).approved((short) (approved ? 1 : 0))));
        return "change " + changeId + ": " + (approved ? "made" : "dropped");
    }

    /** Every member makes a checkpoint here and reports its hash. */
    public String checkpoint() throws IOException {
        must("checkpoint", desk.carryOut(desk.begin(new CheckpointRequestEncoder())));
        return "every member reports its hash";
    }

    /**
     * From here on the cell decides as another behaviour level says.
     *
     * @param wanted null is the newest that every member's build knows
     */
    public String upgrade(@Nullable Integer wanted) throws IOException {
        final int before = directory().level();
        final long untilNs = System.nanoTime() + REPORTS_NS;
        while (directory().knownLevel() == before && System.nanoTime() < untilNs) {
            checkpoint(); // with their reports members say what their build knows
            LockSupport.parkNanos(RETRY_NS);
            directory = null;
        }
        final int level = wanted == null ? directory().knownLevel() : wanted;
        if (level == before) {
            return "behaviour level " + before + " is in force already; every member's build knows levels up to "
                    + directory().knownLevel();
        }
        must(
                "behaviour level " + level,
                desk.carryOut(desk.begin(new LevelRaisedEncoder()).level(level)));
        return "behaviour level " + before + " → " + level;
    }

    /** Reads a value within bounds, and records a warning if it is a duration without a unit. */
    long parse(Unit unit, String name, String text, long min, long max) throws IOException {
        unit.warning(name, text).ifPresent(warnings::add);
        try {
            return unit.parse(name, text, min, max);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Settings stand before the command's name: behind it they are unknown. */
    static String consent(long changeId) {
        return "./lockstep command --set principal=THEIR-NAME approve " + changeId;
    }

    void must(String what, RejectReason reason) throws IOException {
        if (reason == RejectReason.SECOND_PERSON) {
            throw new IOException(what + " loosens a limit: it waits for a second person as change "
                    + desk.pendingChange() + ". That person consents with: " + consent(desk.pendingChange()));
        }
        if (reason == RejectReason.LEVEL_UNKNOWN) {
            throw new IOException(
                    what + " rejected: not every member runs a build that knows it. Start all members with"
                            + " the new build first");
        }
        if (reason != RejectReason.NONE) {
            throw new IOException(what + " rejected: " + reason + LimitRemedies.of(reason));
        }
    }
}

package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.InstrumentQueryEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.outbox.StrategyState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Brings {@code cell.conf} into the log: shards, their limits, strategies and their parameters; starts what is to run. */
public final class CellApply {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Desk desk;
    private final Commands commands;
    private final CellConfig cell;
    private final long instrumentTimeoutNs;
    private final List<String> notes = new ArrayList<>();

    /** Instruments that no feed has defined, by number, with their names. */
    private final Map<Integer, String> missing = new TreeMap<>();

    /** @param instrumentTimeoutNs how long a feed may take to define the instruments */
    public CellApply(Desk desk, CellConfig cell, long instrumentTimeoutNs) {
        this.desk = desk;
        this.cell = cell;
        this.instrumentTimeoutNs = instrumentTimeoutNs;
        commands = new Commands(desk, instrumentTimeoutNs);
    }

    /** Applies the file, and leaves strategies running that it no longer lists. */
    public String apply() throws IOException {
        return apply(false);
    }

    /**
     * Brings the whole cell into the log. What is equal changes nothing; parameters that were set since are overwritten, and a
     * strategy that is to run is started. An instrument that no feed has defined, because it is listed no more say, is left out
     * with what trades it.
     *
     * @param prune whether to stop the strategies that the file no longer lists, rather than report them
     * @return what was done, for people
     * @throws IOException where the file is of another cell, and then nothing is changed; at the first thing that is refused, and
     *     then what stands behind it is not applied; or where an instrument was left out, after the others
     */
    public String apply(boolean prune) throws IOException {
        final Directory before = commands.directory();
        awaitInstruments();
        for (CellConfig.Shard shard : known()) {
            mustBeSame(before, shard, instrument(shard));
            mustBeAlone(before, shard);
        }
        for (CellConfig.Strategy strategy : cell.strategies()) {
            mustBeSame(before.findStrategy(strategy.id()), strategy);
        }

        final Map<String, String> kinds = kinds(before);

        final RemovedStrategies removed = new RemovedStrategies(before, cell);
        (prune ? removed.stop(commands) : removed.report()).forEach(line -> notes.add("\n" + line));
        for (CellConfig.Shard shard : known()) {
            define(shard);
        }
        int strategies = 0;
        int started = 0;
        for (CellConfig.Strategy strategy : cell.strategies()) {
            if (isKnown(strategy)) {
                strategies++;
                started += define(strategy, kinds.getOrDefault(strategy.name(), strategy.kind())) ? 1 : 0;
            }
        }
        final String applied = "applied: " + known().size() + " shards, " + strategies + " strategies, " + started
                + " of them started now" + String.join("", notes);
        if (!missing.isEmpty()) {
            throw new IOException(String.join(", ", missing.values())
                    + ": no feed has defined this, and what trades it is left out. Is it still listed? The feed's log"
                    + " says why. All else is " + applied);
        }
        return applied;
    }

    /** The shards whose instruments are defined. */
    private List<CellConfig.Shard> known() {
        return cell.shards().stream().filter(this::isKnown).toList();
    }

    private boolean isKnown(CellConfig.Shard shard) {
        return !missing.containsKey(shard.instrumentId());
    }

    private boolean isKnown(CellConfig.Strategy strategy) {
        return isKnown(cell.shard(strategy.shardId()))
                && (!strategy.isPair() || isKnown(cell.shard(strategy.otherShardId())));
    }

    /**
     * What the log is to call each strategy: those of jars with the newest version that the members have. One that runs goes on
     * with its own.
     */
    private Map<String, String> kinds(Directory there) throws IOException {
        final StrategyVersions versions = desk.versions();
        final Map<String, String> kinds = new HashMap<>();
        for (CellConfig.Strategy strategy : cell.strategies()) {
            final Directory.Strategy known = there.findStrategy(strategy.id());
            final String newest = versions.newest(strategy.kind());
            final boolean goesOn = known != null
                    && !known.kind().equals(newest)
                    && StrategyVersions.areVersions(known.kind(), newest)
                    && known.state() != StrategyState.STOPPED
                    && known.state() != StrategyState.FAULTED;
            if (known != null && goesOn) {
                notes.add("\n" + strategy.name() + " still runs " + known.kind() + ", not " + newest
                        + ": to change that, stop it and apply again");
            }
            kinds.put(strategy.name(), known != null && goesOn ? known.kind() : newest);
        }
        if (!versions.silent().isEmpty() && kinds.values().stream().anyMatch(StrategyVersions::isOfJar)) {
            notes.add("\nmember " + String.join(", ", versions.silent())
                    + " did not say which jars it has: where one of these strategies is missing, it will stop");
        }
        return kinds;
    }

    private void mustBeSame(Directory there, CellConfig.Shard shard, DirectoryReader.Instrument instrument)
            throws IOException {
        final CellConfig.Instrument wanted = cell.instrument(shard.instrumentId());
        if (wanted != null
                && !(wanted.symbol().equals(instrument.symbol())
                        && wanted.venue().name().equals(instrument.venue().name()))) {
            throw other("instrument " + wanted.id(), instrument.symbol() + " of " + instrument.venue());
        }
        final Directory.Shard known = there.findShard(shard.id());
        if (known != null && (known.accountId() != shard.accountId() || known.instrumentId() != shard.instrumentId())) {
            throw other("shard " + shard.id(), known.name());
        }
    }

    /** Venues tell fills by account and instrument: of two shards that share both, the wrong one could have them. */
    private void mustBeAlone(Directory there, CellConfig.Shard shard) throws IOException {
        final boolean isNew = there.findShard(shard.id()) == null;
        final boolean isTwiceInFile = cell.shards().stream()
                .anyMatch(other -> other.id() != shard.id()
                        && other.accountId() == shard.accountId()
                        && other.instrumentId() == shard.instrumentId());
        final boolean isInLog = there.shards().stream()
                .anyMatch(other ->
                        other.accountId() == shard.accountId() && other.instrumentId() == shard.instrumentId());
        if (isNew && (isTwiceInFile || isInLog)) {
            throw new IOException("shard " + shard.id() + ": another one has account " + shard.accountId()
                    + " and instrument " + shard.instrumentId() + ", too. Nothing was changed. One is enough: several"
                    + " strategies can trade on it");
        }
    }

    private static void mustBeSame(Directory.@Nullable Strategy known, CellConfig.Strategy strategy)
            throws IOException {
        if (known != null && !known.name().equals(strategy.name())) {
            throw other("strategy " + strategy.id(), known.name());
        }
    }

    private static IOException other(String number, String name) {
        return new IOException("the file is of another cell: " + number + " is " + name
                + " there, and something else in the file. Nothing was changed. Is --cell right?");
    }

    private void define(CellConfig.Shard shard) throws IOException {
        final ShardDefinedEncoder defined = desk.begin(new ShardDefinedEncoder());
        commands.must(
                "shard " + shard.id(),
                desk.carryOut(defined.shardId(shard.id())
                        .accountId(shard.accountId())
                        .instrumentId(shard.instrumentId())
                        .positionSide(PositionSide.NET)));
        final CellConfig.Limits limits = shard.limits();
        final long maxOrderLots = value(shard, "MAX_ORDER_LOTS", limits.maxOrder());
        final long maxNotionalUnits = value(shard, "MAX_ORDER_NOTIONAL_UNITS", limits.maxOrderNotional());
        final long maxPositionLots = value(shard, "MAX_POSITION_LOTS", limits.maxPosition());
        final RiskLimitsSetEncoder set = desk.begin(new RiskLimitsSetEncoder());
        commands.must(
                "limits of shard " + shard.id(),
                desk.carryOut(set.shardId(shard.id())
                        .maxOrderLots(maxOrderLots)
                        .maxOrderNotionalUnits(maxNotionalUnits)
                        .priceCollarPpm(limits.priceCollarPpm())
                        .maxPositionLots(maxPositionLots)
                        .maxOrdersPerWindow(limits.maxOrders())
                        .windowNs(limits.windowNs())
                        .staleAfterNs(limits.staleAfterNs())
                        .placeWithinNs(limits.placeWithinNs())));
    }

    /** @return whether it was started, and did not run already */
    private boolean define(CellConfig.Strategy strategy, String kind) throws IOException {
        final StrategyDefinedEncoder defined = desk.begin(new StrategyDefinedEncoder());
        final RejectReason refused = desk.carryOut(defined.strategyId(strategy.id())
                .shardId(strategy.shardId())
                .otherShardId(strategy.otherShardId())
                .kind(kind)
                .name(strategy.name()));
        if (refused == RejectReason.UNKNOWN_STRATEGY) {
            throw new IOException("strategy " + strategy.name() + " rejected: " + why(kind));
        }
        commands.must("strategy " + strategy.name(), refused);
        final Directory.Strategy inLog = new Directory.Strategy(
                strategy.id(),
                strategy.shardId(),
                strategy.otherShardId(),
                StrategyState.STOPPED,
                kind,
                strategy.name());

        for (Map.Entry<String, String> parameter : strategy.parameters().entrySet()) {
            final long value = value(cell.shard(strategy.shardId()), parameter.getKey(), parameter.getValue());
            commands.set(inLog, parameter.getKey(), value);
        }
        if (!strategy.start()) {
            return false;
        }
        final RejectReason reason = commands.command(inLog, StrategyAction.START);
        if (reason != RejectReason.WRONG_STATE) { // it runs already
            commands.must("start " + strategy.name(), reason);
        }
        return reason == RejectReason.NONE;
    }

    /** Reads a limit or a parameter of a shard that is defined. Only an amount that names its asset needs a query of the assets. */
    private long value(CellConfig.Shard shard, String name, String text) throws IOException {
        Unit unit = Unit.of(name, Unit.amount(instrument(shard).quantityExponent(), ""), "");
        if (unit.kind() == Unit.Kind.AMOUNT && text.chars().anyMatch(Character::isLetter)) {
            unit = new Commands(desk, instrumentTimeoutNs)
                    .directory()
                    .shard(Integer.toString(shard.id()))
                    .unit(name);
        }
        return commands.parse(unit, name + " on shard " + shard.id(), text, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private static String why(String kind) {
        return StrategyVersions.isOfJar(kind)
                ? kind + " cannot trade there (its constructor threw), or the cell still decides as an older build did:"
                        + " ./lockstep command upgrade"
                : "there is no strategy " + kind
                        + ". If it is your own, copy its jar into the folder strategies of each"
                        + " member (node.conf); ./lockstep strategy check FILE.jar says whether it can be used";
    }

    private DirectoryReader.Instrument instrument(CellConfig.Shard shard) {
        return Objects.requireNonNull(desk.told().instrument(shard.instrumentId()));
    }

    /** A feed defines all that its venue lists at once: so none is waited for longer than for the first. */
    private void awaitInstruments() throws IOException {
        final long untilNs = System.nanoTime() + instrumentTimeoutNs;
        for (CellConfig.Shard shard : cell.shards()) {
            final int id = shard.instrumentId();
            while (!isDefined(id)) {
                if (System.nanoTime() - untilNs > 0) {
                    final CellConfig.Instrument of = cell.instrument(id);
                    missing.put(id, of == null ? "instrument " + id : of.symbol() + " of " + of.venue());
                    break;
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        }
        if (known().isEmpty() && !missing.isEmpty()) {
            throw new IOException("no instrument is defined: does the feed run?");
        }
    }

    private boolean isDefined(int instrumentId) throws IOException {
        if (desk.told().instrument(instrumentId) == null) {
            final InstrumentQueryEncoder query = desk.begin(new InstrumentQueryEncoder());
            desk.carryOut(query.instrumentId(instrumentId));
        }
        return desk.told().instrument(instrumentId) != null;
    }
}

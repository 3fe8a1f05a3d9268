package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies {@code cell.conf}: defines shards, limits and strategies, sets parameters, and starts the strategies that are to run. */
public final class CellApply {
    @FunctionalInterface
    public interface Step {
        void run() throws IOException;
    }

    @FunctionalInterface
    public interface ParameterSource {
        /** Empty while a price that they depend on is missing. */
        Optional<Map<String, String>> of(CellConfig.Strategy strategy) throws IOException;
    }

    private static final long ASK_FEEDS_NS = TimeUnit.SECONDS.toNanos(1);

    private final Desk desk;
    private final Commands commands;
    private final WarmUp warmUp;
    private final Map<CellConfig.Strategy, WarmUp.Pending> warmingUp = new LinkedHashMap<>();
    private final CellConfig cell;
    private final long instrumentTimeoutNs;
    private final List<String> notes = new ArrayList<>();

    /** Names of the instruments that no feed has defined, by number. */
    private final Map<Integer, String> missing = new TreeMap<>();

    private FirstApply first = FirstApply.NONE;
    private List<String> bots = List.of();
    private IntSupplier startedBots = () -> 0;
    private Supplier<Set<Integer>> refused = Set::of;
    private Set<Integer> refusedIds = Set.of();
    private Step afterShards = () -> {};
    private Step afterStrategies = () -> {};
    private ParameterSource parameters = strategy -> Optional.of(strategy.parameters());

    /** @param instrumentTimeoutNs how long a feed may take to define the instruments */
    public CellApply(Desk desk, CellConfig cell, long instrumentTimeoutNs) {
        this(desk, cell, instrumentTimeoutNs, HistorySource.NONE);
    }

    /** @param history supplies the bars that portfolio strategies lack, before they are started */
    public CellApply(Desk desk, CellConfig cell, long instrumentTimeoutNs, HistorySource history) {
        this(new Commands(desk, instrumentTimeoutNs), cell, instrumentTimeoutNs, history);
    }

    CellApply(Commands commands, CellConfig cell, long instrumentTimeoutNs, HistorySource history) {
        this.commands = commands;
        this.cell = cell;
        desk = commands.desk();
        this.instrumentTimeoutNs = instrumentTimeoutNs;
        final long exchanges = cell.instruments().stream()
                .map(each -> VenueRegistry.exchange(each.venue()))
                .distinct()
                .count();
        warmUp = new WarmUp(commands, history, exchanges > 1 && !history.equals(HistorySource.NONE));
    }

    /** Sets what to do between shards and strategies, such as waiting for the shards' gateway. */
    public CellApply afterShards(Step action) {
        afterShards = action;
        return this;
    }

    /** Sets what to do last, also if instruments were skipped. */
    CellApply afterStrategies(Step action) {
        afterStrategies = action;
        return this;
    }

    /** Sets the source of the instruments that the feeds have refused. Nothing waits for their definitions. */
    public CellApply skipping(Supplier<Set<Integer>> refusedIds) {
        refused = refusedIds;
        return this;
    }

    CellApply recordingIn(FirstApply progress) {
        first = progress;
        return this;
    }

    /** The strategies that {@link #afterStrategies} deploys. */
    CellApply withBots(List<String> names, IntSupplier started) {
        bots = names;
        startedBots = started;
        return this;
    }

    public CellApply parametersFrom(ParameterSource source) {
        parameters = source;
        return this;
    }

    /** Applies the file, and leaves strategies running that it no longer lists. */
    public String apply() throws IOException {
        return apply(false, false);
    }

    /**
     * Applies the file. Equal definitions change nothing, and parameters that were set since are overwritten. An instrument that no
     * feed has defined, such as a delisted one, is skipped together with its shards and strategies.
     *
     * @param prune whether to stop the strategies that the file no longer lists, rather than report them
     * @param startsStopped whether {@code start = true} also applies to strategies that are defined and stopped
     * @return a summary for the user
     * @throws IOException before any change, if the file describes another cell; at the first rejection; before the strategies, if
     *     limits need approval; or at the end, if an instrument was skipped
     */
    public String apply(boolean prune, boolean startsStopped) throws IOException {
        final Directory before = commands.directory();
        awaitInstruments();
        for (CellConfig.Shard shard : known()) {
            checkSameShard(before, shard);
            checkOwnPosition(before, shard);
        }
        for (CellConfig.Strategy strategy : cell.strategies()) {
            checkSameStrategy(before.findStrategy(strategy.id()), strategy);
        }

        final Map<String, String> kinds = kinds(before);

        final RemovedStrategies removed = new RemovedStrategies(before, cell);
        (prune ? removed.stop(commands) : removed.report()).forEach(line -> notes.add("\n" + line));
        applyShardsAndLimits();
        if (before.level() >= Behaviour.SOLO_OPERATION.level()) {
            CellLimits.unlistedPermissions(cell.limits(), commands.query(queries -> queries.limits(Target.EVERYTHING)))
                    .forEach(line -> notes.add("\n" + line));
        }
        afterShards.run();
        final List<CellConfig.Strategy> strategies =
                cell.strategies().stream().filter(this::isKnown).toList();
        final List<CellConfig.Strategy> unpriced = new ArrayList<>(strategies);
        final int started = defineAndStart(unpriced, kinds, before, startsStopped);
        for (final String bot : bots) {
            first.onStart(bot);
        }
        afterStrategies.run();
        first.finish();
        final String applied = "applied: " + known().size() + " shards, "
                + (strategies.size() - unpriced.size() + bots.size()) + " strategies, "
                + (started + startedBots.getAsInt()) + " of them started now" + String.join("", notes);
        if (!missing.isEmpty()) {
            throw new IOException("no feed has defined " + String.join(", ", missing.values())
                    + ", so its shards and strategies were skipped. " + remedy() + ", and apply again. The rest was "
                    + applied);
        }
        if (!unpriced.isEmpty()) {
            throw new IOException("skipped "
                    + unpriced.stream().map(CellConfig.Strategy::name).toList()
                    + ": an instrument has no price, which a stake needs. Check lockstep status, and apply again. The rest was "
                    + applied);
        }
        return applied;
    }

    /** Returns the number of strategies that were started. Those that got no price in time stay in the list. */
    private int defineAndStart(
            List<CellConfig.Strategy> waiting, Map<String, String> kinds, Directory before, boolean startsStopped)
            throws IOException {
        final long deadlineNs = System.nanoTime() + instrumentTimeoutNs;
        int started = 0;
        try (warmUp) {
            while (true) {
                final boolean isLate = System.nanoTime() - deadlineNs > 0;
                for (CellConfig.Strategy strategy : List.copyOf(waiting)) {
                    final Optional<Map<String, String>> values = parameters.of(strategy);
                    if (values.isPresent()) {
                        waiting.remove(strategy);
                        define(strategy, kinds.getOrDefault(strategy.name(), strategy.kind()), values.get());
                        warmingUp.put(strategy, warmUp.begin(strategy));
                        started += startWarmedUp(before, startsStopped);
                    }
                }
                started += startWarmedUp(before, startsStopped);
                if (warmingUp.isEmpty() && (waiting.isEmpty() || isLate)) {
                    return started;
                }
                desk.poll();
                LockSupport.parkNanos(ClusterQueries.RETRY_NS);
            }
        }
    }

    /** A strategy waits only for its own history. Returns the number of those that were started. */
    private int startWarmedUp(Directory before, boolean startsStopped) throws IOException {
        int started = 0;
        for (final var each : List.copyOf(warmingUp.entrySet())) {
            final CellConfig.Strategy strategy = each.getKey();
            if (each.getValue().poll()) {
                notes.addAll(each.getValue().report());
                warmingUp.remove(strategy);
                started +=
                        strategy.start() && start(strategy, before.findStrategy(strategy.id()), startsStopped) ? 1 : 0;
            }
        }
        return started;
    }

    /** The shards whose instruments are defined. */
    private List<CellConfig.Shard> known() {
        return cell.shards().stream().filter(this::isKnown).toList();
    }

    private boolean isKnown(CellConfig.Shard shard) {
        return !missing.containsKey(shard.instrumentId());
    }

    private boolean isKnown(CellConfig.Strategy strategy) {
        return strategy.shardIds().stream().map(cell::shard).allMatch(this::isKnown);
    }

    /** Each strategy's kind for the log. A strategy of a jar gets the newest version that the members have, unless it is running
     * and is not a portfolio strategy. */
    private Map<String, String> kinds(Directory there) throws IOException {
        final StrategyVersions versions = desk.versions();
        final Map<String, String> kinds = new HashMap<>();
        for (CellConfig.Strategy strategy : cell.strategies()) {
            final Directory.Strategy known = there.findStrategy(strategy.id());
            final String newest = versions.newest(strategy.kind());
            final boolean keepsVersion = known != null
                    && !known.kind().equals(newest)
                    && StrategyVersions.areVersions(known.kind(), newest)
                    && !known.isStopped()
                    && !commands.query(queries -> queries.isPortfolio(known));
            if (known != null && keepsVersion) {
                notes.add("\n" + strategy.name() + " still runs " + known.kind() + ", not " + newest
                        + ": to change that, stop it, apply again and start it");
            }
            if (known != null
                    && !keepsVersion
                    && !known.isStopped()
                    && StrategyVersions.areVersions(known.kind(), newest)
                    && !known.kind().equals(newest)) {
                notes.add("\n" + strategy.name() + " was upgraded from " + known.kind() + " to " + newest
                        + " while running");
            }
            kinds.put(strategy.name(), known != null && keepsVersion ? known.kind() : newest);
        }
        if (!versions.silent().isEmpty() && kinds.values().stream().anyMatch(StrategyVersions::isOfJar)) {
            notes.add("\nmember " + String.join(", ", versions.silent())
                    + " did not report its jars. It will stop if it lacks one of these strategies");
        }
        return kinds;
    }

    private void checkSameShard(Directory there, CellConfig.Shard shard) throws IOException {
        final DirectoryReader.Instrument instrument =
                Objects.requireNonNull(desk.told().instrument(shard.instrumentId()));
        final CellConfig.Instrument wanted = cell.instrument(shard.instrumentId());
        if (wanted != null
                && !(wanted.symbol().equals(instrument.symbol())
                        && wanted.venue().name().equals(instrument.venue().name()))) {
            throw otherCell("instrument " + wanted.id(), instrument.symbol() + " of " + instrument.venue());
        }
        final Directory.Shard known = there.findShard(shard.id());
        if (known != null
                && (known.accountId() != shard.accountId()
                        || known.instrumentId() != shard.instrumentId()
                        || known.positionSide() != shard.positionSide())) {
            throw otherCell("shard " + shard.id(), known.name());
        }
    }

    /** The validator checks this too, but only after the shards before this one have been defined. */
    private void checkOwnPosition(Directory there, CellConfig.Shard shard) throws IOException {
        final boolean isTwiceInFile = cell.shards().stream()
                .anyMatch(other -> other.id() != shard.id()
                        && shard.overlaps(other.accountId(), other.instrumentId(), other.positionSide()));
        final boolean isInLog = there.shards().stream()
                .anyMatch(other -> shard.overlaps(other.accountId(), other.instrumentId(), other.positionSide()));
        if (there.findShard(shard.id()) == null && (isTwiceInFile || isInLog)) {
            throw new IOException(
                    "shard " + shard.id() + ": another one has account " + shard.accountId() + " and instrument "
                            + shard.instrumentId()
                            + ". Nothing was changed. Use one shard, on which several strategies can trade,"
                            + " or in hedge mode one with position-side = LONG and one with SHORT");
        }
    }

    private static void checkSameStrategy(Directory.@Nullable Strategy known, CellConfig.Strategy strategy)
            throws IOException {
        if (known != null && !known.name().equals(strategy.name())) {
            throw otherCell("strategy " + strategy.id(), known.name());
        }
    }

    private static IOException otherCell(String number, String name) {
        return new IOException("the file describes another cell: " + number + " is " + name
                + " in the running cell, but not in the file. Nothing was changed. Check --cell");
    }

    /** Names the place in the file if a value is invalid. */
    private void execute(String place, OperatorCommand command) throws IOException {
        try {
            commands.execute(command);
        } catch (IOException e) {
            throw e.getCause() instanceof InvalidCommandException
                    ? new IOException(place + ": " + e.getMessage(), e)
                    : e;
        }
    }

    private void applyShardsAndLimits() throws IOException {
        final LimitRequests requests = new LimitRequests(commands);
        // Permissions need approval once the cell has a shard. A shard's recovered backstop needs its distance.
        final Predicate<RiskLimit> isFirst = limit -> limit.isPermission() || limit == RiskLimit.BACKSTOP_PPM;
        setCellLimits(isFirst, requests);

        for (CellConfig.Shard shard : known()) {
            final String id = Integer.toString(shard.id());
            execute(
                    "shard " + id,
                    new DefineShard(
                            id,
                            Integer.toString(shard.accountId()),
                            Integer.toString(shard.instrumentId()),
                            shard.positionSide()));
            setLimits("limits of shard " + id, limitsOf(shard), requests);
            for (final SetLimit limit : optionalLimitsOf(shard)) {
                setLimits("limits of shard " + id, limit, requests);
            }
            final SetLeverage leverage = shard.leverage();
            if (leverage != null
                    && !commands.query(queries -> CellChanges.leverage(queries, shard))
                            .isEmpty()) {
                setLimits("leverage of shard " + id, leverage, requests);
            }
        }
        setCellLimits(isFirst.negate(), requests);
        requests.requireNone();
    }

    private void setCellLimits(Predicate<RiskLimit> selected, LimitRequests requests) throws IOException {
        for (final Map.Entry<String, SetLimit> limit : cell.limits().entrySet()) {
            if (selected.test(limit.getValue().limit())) {
                setLimits(limit.getKey(), limit.getValue(), requests);
            }
        }
    }

    private void setLimits(String place, OperatorCommand command, LimitRequests requests) throws IOException {
        try {
            execute(place, command);
        } catch (RejectedCommandException e) {
            requests.add(e);
        }
    }

    static List<SetLimit> optionalLimitsOf(CellConfig.Shard shard) {
        final String value = shard.limits().maxPositionNotional();
        return value.isEmpty()
                ? List.of()
                : List.of(new SetLimit(
                        RiskLimit.GROSS_EXPOSURE_UNITS, value, false, Integer.toString(shard.id()), null, null));
    }

    static SetShardLimits limitsOf(CellConfig.Shard shard) {
        final CellConfig.Limits limits = shard.limits();
        return new SetShardLimits(
                Integer.toString(shard.id()),
                limits.maxOrder(),
                limits.maxOrderNotional(),
                Unit.PPM.format(limits.priceCollarPpm()),
                limits.maxPosition(),
                Long.toString(limits.maxOrders()),
                Unit.NANOSECONDS.format(limits.windowNs()),
                Unit.NANOSECONDS.format(limits.staleAfterNs()),
                Unit.NANOSECONDS.format(limits.placeWithinNs()));
    }

    private void define(CellConfig.Strategy strategy, String kind, Map<String, String> values) throws IOException {
        final String place = "strategy " + strategy.name();
        try {
            execute(place, definition(strategy, kind, strategy.shardIds()));
        } catch (RejectedCommandException e) {
            final RemovedShards removed = new RemovedShards(commands, strategy);
            if (e.reason() != RejectReason.WRONG_STATE || removed.plan().isEmpty()) {
                throw e;
            }
            final List<Directory.Shard> kept = removed.keep(shards -> commands.execute(definition(
                    strategy, kind, shards.stream().map(Directory.Shard::id).toList())));
            kept.forEach(shard ->
                    notes.add("\n" + strategy.name() + " keeps " + shard.name() + ", which is reduce-only now"));
        }
        final String reference = commands.directory().strategyReference(strategy.id());
        for (Map.Entry<String, String> parameter : values.entrySet()) {
            execute(place, new SetParameter(reference, parameter.getKey(), parameter.getValue()));
        }
    }

    private static DefineStrategy definition(CellConfig.Strategy strategy, String kind, List<Integer> shardIds) {
        final List<String> ids = shardIds.stream().map(String::valueOf).toList();
        final boolean isPair = ids.size() == 2;
        return new DefineStrategy(
                Integer.toString(strategy.id()),
                strategy.name(),
                kind,
                isPair ? ids.getFirst() : String.join(",", ids),
                isPair ? ids.getLast() : null);
    }

    /** An operator's stop, pause or exit lasts until an explicit start. */
    static boolean mayStart(Directory.@Nullable Strategy known, boolean startsStopped) {
        return known == null || known.state() == StrategyState.FAULTED || (startsStopped && known.isStopped());
    }

    /** @return whether it was started */
    private boolean start(CellConfig.Strategy strategy, Directory.@Nullable Strategy known, boolean startsStopped)
            throws IOException {
        if (mayStart(known, startsStopped || first.hasYetToStart(strategy.name()))) {
            first.onStart(strategy.name());
            return commands.executeIfApplicable(
                    new ControlStrategy(commands.directory().strategyReference(strategy.id()), StrategyAction.START));
        } else if (known != null && known.isStopped()) {
            notes.add("\n" + known.name() + " stays stopped. To start it: lockstep strategy start " + known.name());
        }
        return false;
    }

    /** A feed defines all instruments of its venue at once, so they share one timeout. */
    private void awaitInstruments() throws IOException {
        final long deadlineNs = System.nanoTime() + instrumentTimeoutNs;
        long askedNs = System.nanoTime();
        for (CellConfig.Shard shard : cell.shards()) {
            final int id = shard.instrumentId();
            while (commands.query(queries -> queries.findInstrument(id)).isEmpty()) {
                if (System.nanoTime() - askedNs > ASK_FEEDS_NS) {
                    refusedIds = refused.get();
                    askedNs = System.nanoTime();
                }
                if (refusedIds.contains(id) || System.nanoTime() - deadlineNs > 0) {
                    final CellConfig.Instrument of = cell.instrument(id);
                    missing.put(id, of == null ? "instrument " + id : of.symbol() + " of " + of.venue());
                    break;
                }
                LockSupport.parkNanos(ClusterQueries.RETRY_NS);
            }
        }
        if (known().isEmpty() && !missing.isEmpty()) {
            throw new IOException(
                    refusedIds.isEmpty()
                            ? "no instrument is defined yet. Start the feed, which defines them, and apply again"
                            : "no feed has defined " + String.join(", ", missing.values())
                                    + ", so nothing was applied. " + remedy() + ", and apply again");
        }
    }

    private String remedy() {
        return refusedIds.containsAll(missing.keySet())
                ? UnservedInstruments.REMEDY
                : "Check the feed's log and that the venue still lists it";
    }
}

package io.lockstep.simulation;

import io.lockstep.cell.audit.CommittedOrders;
import io.lockstep.cell.audit.OrderAudit;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.FillOrigin;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.simulation.firm.FirmSimulation;
import io.lockstep.simulation.harm.HedgeResults;
import io.lockstep.simulation.positions.Action;
import io.lockstep.simulation.positions.PositionTrading;
import io.lockstep.simulation.positions.Users;
import io.lockstep.simulation.recovery.RecoverySimulation;
import io.lockstep.simulation.world.AgreedLog;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.DoubtEvidence;
import io.lockstep.simulation.world.Encounter;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.LedgerComparison;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.Mark;
import io.lockstep.simulation.world.MemberFaults;
import io.lockstep.simulation.world.ModelledGateway;
import io.lockstep.simulation.world.Settling;
import io.lockstep.simulation.world.Violation;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.faults.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One world, from its beginning to its verdict: all is well until it trades; then things go wrong, and what is cheap to check
 * is checked all the time; then a majority is healed and the rest stays broken, and everything must come to its end; then
 * all is healed, and everything is checked.
 */
final class Simulation implements ClusterObserver {
    private static final int MOST_VIOLATIONS = 20;

    private static final long CAUGHT_UP_WITHIN_NS = 120 * VirtualTime.SECOND;

    /** A restore undoes acknowledged inputs and committed orders. Recovery worlds check what remains of these promises. */
    private static final Set<Checker> NEED_WHOLE_LOG =
            EnumSet.of(Checker.ACKNOWLEDGED, Checker.ONCE, Checker.LOST, Checker.INVENTED, Checker.DOUBT);

    private final long seed;
    private final Knobs knobs;
    private final Path directory;
    private final List<Violation> violations = new ArrayList<>();
    private final Map<Mark, Long> marks = MarkWatch.none();
    private final MarkWatch markWatch = new MarkWatch(marks);
    private final SourceWatch sources = new SourceWatch();
    private final HaltWatch haltWatch = new HaltWatch(this);
    private final OnceWatch onceWatch = new OnceWatch(this);
    private final @Nullable ModelWatch modelWatch;
    private final Set<Checker> checkers;
    private final CommittedOrders committed = new CommittedOrders(ModelledGateway.CELL);
    private final DoubtEvidence doubts = new DoubtEvidence();
    private final World world;
    private final SplittableRandom random;
    private final Map<Exemption, Long> exemptions = new EnumMap<>(Exemption.class);
    private final Map<Encounter, Long> encounters = new HashMap<>();
    private final Nemesis nemesis;
    private final @Nullable PositionTrading positions;
    private final Narrator narrator;
    private boolean isRunning;
    /** In a position world, when the next timer is due. It may open orders during any input, even a repeated one. */
    private long dueNs = Long.MAX_VALUE;

    /**
     * A world that has not begun.
     *
     * @param directory empty, for what must be on a disk
     * @param checkers who looks
     * @param story where all is told; null is nowhere
     */
    Simulation(long seed, Knobs knobs, Path directory, Set<Checker> checkers, @Nullable Story story)
            throws IOException {
        this.seed = seed;
        this.knobs = knobs;
        this.directory = directory;
        this.checkers = checkers;

        // The model knows only the newest behaviour, and no exits.
        final boolean isModelled =
                !knobs.world().isUpgradable() && !knobs.world().hasPositions();
        modelWatch = isModelled && checkers.contains(Checker.MODEL) ? new ModelWatch(this) : null;
        random = new SplittableRandom(~seed);
        world = new World(knobs.world(), seed, directory, this);
        narrator = new Narrator(world, story);
        nemesis = new Nemesis(
                world, new MemberFaults(world, this, random.split()), knobs.faults(), random.split(), narrator::onNote);
        positions = knobs.world().hasPositions() ? newPositions() : null;
    }

    private PositionTrading newPositions() {
        final boolean hasPrograms = knobs.world().rules().hasPrograms();
        if (Knobs.hasBackstops(seed) && seed % 2 != 0 && !hasPrograms) {
            world.hedge();
        }
        if (hasPrograms || knobs.actions().stream().anyMatch(Action::shutsDown)) {
            world.useBookmarks();
        }
        return new PositionTrading(
                world,
                this,
                new Users(world, this, knobs.actions(), knobs.busyShardOf(seed), random.split()),
                knobs.isLevelFixed(),
                knobs.hasFaults());
    }

    Outcome run() throws IOException {
        try (world) {
            try {
                if (!RecoverySimulation.CHECKERS.containsAll(checkers)) {
                    live();
                }
                final boolean hasMoreWorlds = positions == null && !knobs.isLevelFixed();
                if (violations.isEmpty() && hasMoreWorlds && checkers.contains(Checker.BUDGET)) {
                    new FirmSimulation(seed, this).run();
                }
                if (violations.isEmpty()
                        && hasMoreWorlds
                        && Knobs.hasRecovery(seed)
                        && !Collections.disjoint(checkers, RecoverySimulation.CHECKERS)) {
                    new RecoverySimulation(
                                    seed,
                                    knobs.actions(),
                                    knobs.world().exchange(),
                                    directory.resolve("recovery"),
                                    this,
                                    other -> new Narrator(other, narrator.story()))
                            .run();
                }
            } catch (RuntimeException | Error e) {
                onViolation(
                        Checker.THROWN,
                        e + " at " + List.of(e.getStackTrace()).subList(0, Math.min(4, e.getStackTrace().length)));
            }
            return outcome();
        }
    }

    AgreedLog log() {
        return world.cluster().agreed();
    }

    private void live() throws IOException {
        final boolean hasInitDefaults = knobs.world().rules().hasInitDefaults();
        final boolean hasBackstops = hasInitDefaults || (positions != null && Knobs.hasBackstops(seed));

        world.start();
        if (positions != null) {
            onAction(knobs.world().exchange().name() + ", level "
                    + knobs.world().firstLevel() + ", " + knobs.world().rules() + (hasBackstops ? ", backstops" : "")
                    + (world.market().isHedged() ? ", hedge mode" : ""));
            world.markets().all().forEach(each -> onNote(each.toString()));
        }
        if (hasInitDefaults) {
            world.prepareForBackstops();
        } else if (hasBackstops) {
            world.useBackstops(new SplittableRandom(seed).nextLong(200, 10_000));
        }
        isRunning = true;
        if (positions != null) {
            positions.start(random.split(), !hasInitDefaults && Knobs.hasRestingEntries(seed));
        }
        if (knobs.world().rules().hasPrograms() && seed % 4 != 0) {
            world.market().deepen();
        }
        nemesis.begin();
        final Runnable endFaults =
                world.troubles().begin(knobs.hasFaults() ? world.markets().all() : List.of());
        for (final Fault fault : knobs.venueFaults()) {
            world.venues().forEach(venue -> venue.setFault(fault, true));
        }
        world.cluster().setLossy(knobs.isLossy());
        final long untilNs = world.time().nowNs() + knobs.attackMs() * VirtualTime.MS;
        while (world.time().nowNs() < untilNs && violations.isEmpty()) {
            nemesis.poll();
            if (positions == null) {
                world.operator().poll(knobs.world().tickNs());
            } else {
                positions.poll();
            }
            world.tick();
            world.checkAcknowledged(sources, this);
        }
        endFaults.run();
        if (violations.isEmpty()) {
            converge();
        }
    }

    private void converge() throws IOException {
        if (positions != null) {
            positions.endExchangeFaults();
        }
        nemesis.healAll();
        world.network().healAll();
        world.venues().forEach(venue -> venue.setFaults(false));
        world.cluster().setLossy(false);
        if (positions != null) {
            positions.drill(random.split());

            checkAll();
            return;
        }
        world.operator().setTrading(true); // its answer shows, besides, that members have come to where they were
        tickUntil(world::resumeTrading);
        tickUntil(() -> !world.cluster().isAnyReplaced());
        nemesis.breakForEver(knobs.broken());
        if (!new Settling(world).settle()) {
            onViolation(Checker.SETTLED, world.condition());
            return;
        }
        nemesis.healAll();
        world.network().healAll();
        world.zooKeeper().setDown(false);
        checkAll();
    }

    private void tickUntil(BooleanSupplier isSo) throws IOException {
        final long untilNs = world.time().nowNs() + CAUGHT_UP_WITHIN_NS;
        while (!isSo.getAsBoolean() && world.time().nowNs() < untilNs) {
            world.tick();
        }
    }

    private void checkAll() throws IOException {
        tickUntil(() -> world.cluster().isLevel());
        if (!world.cluster().isLevel()) {
            onViolation(Checker.LEVEL, world.condition());
        }
        world.checkAcknowledged(sources, this);
        committed.learnShards(world.engine().shards());
        final OrderAudit audit = OrderAudit.of(
                VenueLedgerFile.readAllExchanges(directory.resolve(VenueLedger.FILE_NAME)),
                committed,
                ModelledGateway.CELL);
        audit.duplicates().forEach(each -> onViolation(Checker.DUPLICATE, each));
        audit.lost().forEach(each -> onViolation(Checker.LOST, each));
        audit.invented().forEach(each -> onViolation(Checker.INVENTED, each));
        LedgerComparison.differences(world).forEach(each -> onViolation(Checker.LEDGER, each));
        if (modelWatch != null) {
            modelWatch.finish();
        }
        doubts.unresolved().forEach(each -> onViolation(Checker.DOUBT, each));
        Replays.differences(world.cluster().agreed()).forEach(each -> onViolation(Checker.REPLAY, each));
    }

    @Override
    public void onEntry(LogEntry entry) {
        narrator.onEntry(entry);
        if (entry.kind() == LogEntry.Kind.MESSAGE) {
            committed.onInput(entry.bytes(), 0, entry.bytes().capacity());
            doubts.onInput(entry.bytes(), 0);
        }
        sources.onEntry(entry);
        if (modelWatch != null) {
            modelWatch.onEntry();
        }
        if (sources.isAgain()) {
            onMark(Mark.INPUT_CAME_AGAIN);
        }
    }

    @Override
    public void onOutput(LogEntry entry, DirectBuffer buffer, int offset, int length) {
        narrator.onOutput(entry, buffer, offset, length);
        if (positions == null || !isOutsideFill(buffer, offset)) {
            committed.onOutput(buffer, offset);
        } else if (knobs.actions().stream()
                .noneMatch(
                        action -> action.kind() == Action.Kind.OUTSIDE_TRADE || action.kind() == Action.Kind.RESTORE)) {
            onViolation(Checker.BACKSTOPPED, "a trade was reported without its order");
        }
        doubts.onOutput(buffer, offset);
        if (positions == null) {
            haltWatch.onOutput(buffer, offset);
        } else {
            positions.onOutput(buffer, offset, length);
        }
        sources.onOutput(buffer, offset);
        onceWatch.onOutput(
                sources.isAgain()
                        && entry.timeNs() < dueNs
                        && world.cluster().agreed().quarantines().of(entry) == null,
                buffer,
                offset);
        markWatch.onOutput(entry, buffer, offset);
        if (modelWatch != null) {
            modelWatch.onOutput(buffer, offset, length);
        }
    }

    @Override
    public void onTimersRun(LogEntry entry, EngineState state) {
        if (positions != null) {
            positions.onTimersRun(entry, state);
        }
    }

    @Override
    public void onApplied(LogEntry entry, EngineState behind) {
        if (positions != null) {
            positions.onApplied(entry, behind, sources.isAgain());
            dueNs = Math.min(
                    behind.timers().nextDeadlineNs(),
                    behind.strategies().agenda().nextDueNs());
        }
        if (modelWatch != null) {
            modelWatch.onApplied(entry, behind);
        }
    }

    @Override
    public void onViolation(Checker checker, String what) {
        final boolean isUnknowable = positions != null && positions.hasLostLog() && NEED_WHOLE_LOG.contains(checker);
        if (checkers.contains(checker) && !isUnknowable && violations.size() < MOST_VIOLATIONS) {
            narrator.onViolation(checker, what);
            violations.add(new Violation(checker, what));
        }
    }

    @Override
    public void onMark(Mark mark) {
        if (isRunning) {
            marks.merge(mark, 1L, Long::sum);
            if (mark == Mark.LEADER_CHANGED && isAnyOnTheWay()) {
                marks.merge(Mark.LEADER_CHANGED_WITH_ORDERS_IN_FLIGHT, 1L, Long::sum);
            }
        }
    }

    @Override
    public void onExemption(Exemption exemption) {
        exemptions.merge(exemption, 1L, Long::sum);
    }

    @Override
    public void onEncounter(Encounter encounter) {
        encounters.merge(encounter, 1L, Long::sum);
    }

    @Override
    public void onNote(String line) {
        narrator.onNote(line);
    }

    @Override
    public void onAction(String description) {
        narrator.onAction(description);
    }

    /** LEDGER checks these. If it was the cell's own trade, LOST misses it in the log. */
    private static boolean isOutsideFill(DirectBuffer buffer, int offset) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        final FillAppliedDecoder fill = new FillAppliedDecoder();
        return header.templateId() == FillAppliedDecoder.TEMPLATE_ID
                && fill.wrapAndApplyHeader(buffer, offset, header).orderId() == 0
                && fill.fillOrigin() == FillOrigin.ORDER;
    }

    private boolean isAnyOnTheWay() {
        final SyntheticOrders orders = world.engine().orders();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final OrderState state = order.attempt().state();
            if (state == OrderState.PENDING || state == OrderState.IN_DOUBT) {
                return true;
            }
        }
        return false;
    }

    private Outcome outcome() {
        final Map<String, Long> faults = new TreeMap<>();
        nemesis.struck().forEach((kind, times) -> faults.put(kind.name(), times));
        world.venue().faults().counts().forEach((fault, count) -> {
            if (count.times() > 0) {
                faults.put(fault.word(), count.times());
            }
        });
        if (world.outboxResumes() > 0) {
            marks.merge(Mark.OUTBOX_RESUMED, world.outboxResumes(), Long::sum);
        }
        return new Outcome(
                seed,
                List.copyOf(violations),
                world.cluster().agreed().entries().size(),
                committed.attempts().size(),
                committed.fills().size(),
                doubts.attempts(),
                world.cluster().leaderChanges(),
                narrator.nowMs(),
                faults,
                marks,
                exemptions,
                encounters,
                positions == null ? new HedgeResults().figures() : positions.hedgeResults(),
                world.cluster().agreed().lastHash());
    }
}

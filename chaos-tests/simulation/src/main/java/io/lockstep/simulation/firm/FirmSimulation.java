package io.lockstep.simulation.firm;

import io.lockstep.firmrisk.budget.BudgetKeeper;
import io.lockstep.firmrisk.budget.CellView;
import io.lockstep.firmrisk.budget.FirmLimit;
import io.lockstep.firmrisk.budget.FirmPolicy;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Mark;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.market.Venue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Two or three cells, and two risk services whose messages are lost, delayed, reordered and repeated, and which are partitioned, paused
 * and restarted. After every step it checks the venue's exposure and the sum of all budgets against the limits.
 */
public final class FirmSimulation {
    static final long LIFETIME_NS = 2 * VirtualTime.SECOND;

    private static final long STEP_NS = 100 * VirtualTime.MS;
    private static final long ONE = 100_000_000;
    private static final int FAULTY_STEPS = 300;
    private static final int HEALED_STEPS = 80;
    private static final int SERVICES = 2;

    private record Delivery(long atNs, long number, Runnable action) {}

    private final SplittableRandom random;
    private final ClusterObserver observer;
    private final List<FirmCell> cells = new ArrayList<>();
    private final FirmPolicy policy;
    private final BudgetKeeper[] services = new BudgetKeeper[SERVICES];
    private final long[] pausedUntilNs = new long[SERVICES];

    /** By service, cell and direction: the views, then the grants. */
    private final long[][][] cutUntilNs;

    private final PriorityQueue<Delivery> network =
            new PriorityQueue<>(Comparator.comparingLong(Delivery::atNs).thenComparingLong(Delivery::number));

    /** The checker's own record of when the lifetime of each cell's newest grant can have begun. */
    private final Map<FirmCell, Long> grantedNs = new HashMap<>();

    private long nowNs = VirtualTime.START_NS;
    private long deliveries;
    private boolean isFaulty = true;

    public FirmSimulation(long seed, ClusterObserver observer) {
        this.observer = observer;
        random = new SplittableRandom(seed);
        final SortedMap<String, List<Integer>> accounts = new TreeMap<>();
        for (int count = 2 + random.nextInt(2); cells.size() < count; ) {
            final int index = cells.size();
            cells.add(new FirmCell(
                    "cell-" + index, index, nowNs, random.split(), order -> onPlaced(cells.get(index), order)));
            accounts.put("cell-" + index, List.of(index));
        }
        final List<FirmLimit> limits = List.of(
                FirmLimit.ofAsset("BTC", 1_000 * ONE),
                FirmLimit.ofAsset("ETH", 1_000 * ONE),
                FirmLimit.ofVenues("venue", List.of(venue()), 1_600 * ONE));
        policy = new FirmPolicy("USDT", limits, accounts, LIFETIME_NS, 30 * VirtualTime.SECOND);
        cutUntilNs = new long[SERVICES][cells.size()][2];
        IntStream.range(0, SERVICES).forEach(this::restart);
    }

    private static Venue venue() {
        return Venue.valueOf(FirmCell.VENUE.name());
    }

    public void run() {
        final double[] appetites = new double[cells.size()];
        for (int step = 0; step < FAULTY_STEPS + HEALED_STEPS; step++) {
            nowNs += STEP_NS;
            isFaulty = step < FAULTY_STEPS;
            for (int i = 0; i < appetites.length; i++) {
                appetites[i] = step == 0 || random.nextInt(25) == 0 ? random.nextDouble(0.2, 1) : appetites[i];
                cells.get(i).step(nowNs, appetites[i]);
            }
            if (isFaulty && random.nextInt(8) == 0) {
                injectFault(
                        random.nextInt(SERVICES),
                        random.nextInt(cells.size()),
                        nowNs + random.nextLong(2 * LIFETIME_NS));
            }
            IntStream.range(0, SERVICES).forEach(this::poll);
            while (!network.isEmpty() && network.peek().atNs <= nowNs) {
                network.remove().action.run();
                check();
            }
            check();
        }
        cells.stream()
                .filter(cell -> cell.state().scopes().budget().expiresNs(cell.accountId) <= nowNs)
                .forEach(cell -> violation(cell.name + " has no budget, although all faults are healed"));
    }

    private void injectFault(int service, int cell, long untilNs) {
        switch (random.nextInt(6)) {
            case 0 -> restart(service);
            case 1 -> pausedUntilNs[service] = untilNs;
            case 2 -> cells.get(cell).restart();
            case 3 -> Arrays.fill(cutUntilNs[service][cell], untilNs);
            default -> cutUntilNs[service][cell][random.nextInt(2)] = untilNs;
        }
    }

    private void restart(int service) {
        services[service] = new BudgetKeeper(policy, service, random.nextInt(), nowNs);
    }

    private void poll(int id) {
        final BudgetKeeper service = services[id];
        if (nowNs < pausedUntilNs[id]) {
            return;
        }
        for (final FirmCell cell : cells) {
            final CellView view = new CellView(cell.state(), policy.currency(), policy.limits());
            transmit(cutUntilNs[id][cell.accountId][0], () -> service.onCell(cell.name, view, nowNs));
            if (random.nextInt(5) == 0) {
                service.onHoldings(cell.accountId, venue(), List.of(), cell.venue.report(), nowNs);
            }
        }
        final boolean wasActive = service.isActive();
        service.poll(nowNs, (name, previousSerial, grant) -> {
            final FirmCell cell = cells.stream()
                    .filter(each -> each.name.equals(name))
                    .findFirst()
                    .orElseThrow();
            transmit(cutUntilNs[id][cell.accountId][1], () -> {
                grantedNs.merge(cell, grant.observedNs(), Math::max);
                cell.onGrant(previousSerial, grant);
            });
        });
        if (service.isActive() && !wasActive && services[1 - id].isActive()) {
            observer.onMark(Mark.TWO_RISK_SERVICES_ACTIVE);
        }
    }

    private void transmit(long cutUntil, Runnable action) {
        final int copies = !isFaulty ? 1 : nowNs < cutUntil ? 0 : random.nextInt(20) == 0 ? random.nextInt(3) : 1;
        for (int i = 0; i < copies; i++) {
            final long delayNs = isFaulty && random.nextInt(10) == 0 ? random.nextLong(LIFETIME_NS) : 0;
            network.add(new Delivery(nowNs + delayNs, deliveries++, action));
        }
    }

    private void onPlaced(FirmCell cell, FirmVenue.Order order) {
        if (nowNs < grantedNs.getOrDefault(cell, 0L) + LIFETIME_NS) {
            return;
        } else if (!cell.venue.onlyReduces(order)) {
            violation(cell.name + " takes new risk with order " + order.id() + " after its budget has expired");
        }
        observer.onMark(Mark.REDUCED_WITHOUT_BUDGET);
    }

    private void check() {
        for (int index = 0; index < policy.limits().size(); index++) {
            final FirmLimit limit = policy.limits().get(index);
            long exposure = 0;
            long budgets = 0;
            for (final FirmCell cell : cells) {
                exposure += limit.kind() == BudgetKind.ASSET
                        ? cell.venue.exposure(index)
                        : cell.venue.exposure(0) + cell.venue.exposure(1);
                final BudgetLine[] lines =
                        cell.state().scopes().budget().grant().lines();
                budgets += lines.length == 0 ? 0 : lines[index].units();
            }
            if (budgets > limit.units()) {
                violation("the budgets for " + limit.name() + " add up to " + budgets / ONE + ", above the limit of "
                        + limit.units() / ONE);
            } else if (exposure * ONE > limit.units()) {
                violation("the venue's exposure to " + limit.name() + " is " + exposure + ", above the limit of "
                        + limit.units() / ONE);
            } else if (exposure * ONE > limit.units() * 19 / 20) {
                observer.onMark(Mark.FIRM_LIMIT_NEARLY_USED);
            }
        }
    }

    private void violation(String what) {
        observer.onViolation(
                Checker.BUDGET,
                "after " + (nowNs - VirtualTime.START_NS) / VirtualTime.MS + " ms of the firm: " + what);
    }
}

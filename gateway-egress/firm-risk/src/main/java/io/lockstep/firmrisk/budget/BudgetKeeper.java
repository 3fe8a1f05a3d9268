package io.lockstep.firmrisk.budget;

import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.market.Venue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Grants each cell its budget, so that the sum of all budgets never exceeds a limit, whatever is delayed, lost or partitioned.
 *
 * <p>A cell applies a grant only directly after the one that its sender has observed. A service takes over by granting under a higher
 * epoch, and stands by when it observes a higher one. It raises no budget until it has observed its own epoch in every cell: from then
 * on, no earlier service can change any of them. Until then it only renews what it finds.
 */
public final class BudgetKeeper {
    /** Sends a grant to a cell. It may be lost, delayed or repeated. */
    @FunctionalInterface
    public interface Sender {
        void send(String cell, long previousSerial, Grant grant);
    }

    private static final long STANDBY = 0;

    private final FirmPolicy policy;
    private final List<CellRecord> cells = new ArrayList<>();
    private final int rank;
    private final int instanceId;
    private long epoch = STANDBY;
    private long grantedNs;

    /**
     * @param rank from 0; a higher one waits longer before it takes over
     * @param instanceId random, so that no two processes choose the same epoch
     */
    public BudgetKeeper(FirmPolicy policy, int rank, int instanceId, long nowNs) {
        this.policy = policy;
        this.rank = rank;
        this.instanceId = instanceId;
        grantedNs = nowNs;
        policy.accounts().forEach((name, accountIds) -> cells.add(new CellRecord(name, accountIds, nowNs)));
    }

    public FirmPolicy policy() {
        return policy;
    }

    public void onCell(String name, CellView view, long nowNs) {
        if (!view.limits.equals(policy.limits())) {
            return; // taken before the limits changed
        }
        cells.stream()
                .filter(cell -> cell.name.equals(name))
                .forEach(cell -> cell.onView(view, nowNs, policy.reachableNs()));
        if (view.grant.epoch() > epoch) {
            epoch = STANDBY;
        }
    }

    public void onHoldings(
            int accountId, Venue venue, List<VenueBalance> balances, List<VenuePosition> positions, long nowNs) {
        cells.stream()
                .flatMap(cell -> Stream.ofNullable(cell.accounts.get(accountId)))
                .forEach(account -> account.onReading(accountId, venue, balances, positions, nowNs));
    }

    public boolean isActive() {
        return epoch != STANDBY;
    }

    public void poll(long nowNs, Sender sender) {
        if (nowNs - grantedNs < policy.renewalNs()) {
            return;
        }
        grantedNs = nowNs;
        final List<CellRecord> observed = observed();
        if (!isActive() && observed.stream().anyMatch(cell -> isNeglected(cell, nowNs))) {
            final long highest = observed.stream()
                    .mapToLong(cell -> cell.view().grant.epoch())
                    .max()
                    .orElse(0);
            epoch = ((highest >> Integer.SIZE) + 1) << Integer.SIZE | Integer.toUnsignedLong(instanceId);
        }
        if (isActive()) {
            grant(observed, nowNs, sender);
        }
    }

    private List<CellRecord> observed() {
        return cells.stream().filter(CellRecord::isObserved).toList();
    }

    private boolean isGrantable(CellRecord cell, long nowNs) {
        return cell.isReachable(nowNs, policy.reachableNs())
                && cell.view().obstacle.isEmpty();
    }

    private boolean isNeglected(CellRecord cell, long nowNs) {
        return isGrantable(cell, nowNs)
                && nowNs - cell.renewedNs() > policy.takeoverNs() + 2L * rank * policy.renewalNs();
    }

    private boolean mayRaise() {
        return cells.stream().allMatch(cell -> isUnderThisEpoch(cell) && isRead(cell));
    }

    private boolean isUnderThisEpoch(CellRecord cell) {
        return cell.isObserved()
                && cell.view().requiresBudget
                && cell.view().grant.epoch() == epoch;
    }

    private static boolean isRead(CellRecord cell) {
        return cell.accounts.values().stream().allMatch(VenueHoldings::hasBeenCompared);
    }

    private void grant(List<CellRecord> observed, long nowNs, Sender sender) {
        final boolean mayRaise = mayRaise();
        final BudgetLine[][] lines =
                new BudgetLine[observed.size()][policy.limits().size()];
        for (int index = 0; index < policy.limits().size(); index++) {
            final FirmLimit limit = policy.limits().get(index);
            final LimitStanding standing = new LimitStanding(limit, index, observed, cell -> isGrantable(cell, nowNs));
            final long[] shares = mayRaise && standing.isKnown()
                    ? standing.divide()
                    : observed.stream()
                            .mapToLong(cell -> limit.renewedShareIn(cell.view().grant))
                            .toArray();
            for (int i = 0; i < shares.length; i++) {
                final long priceUnits = limit.kind() == BudgetKind.ASSET
                        ? observed.get(i).view().prices.unitsOf(limit.name())
                        : 0;
                lines[i][index] = limit.line(shares[i], standing.unmanagedUnits(i), priceUnits);
            }
        }
        for (int i = 0; i < lines.length; i++) {
            final CellRecord cell = observed.get(i);
            if (isGrantable(cell, nowNs)) {
                final Grant grant = new Grant(epoch, cell.view().timeNs, lines[i], accounts(cell, mayRaise, nowNs));
                cell.onSent(grant);
                sender.send(cell.name, cell.view().serial, grant);
            }
        }
    }

    /** Like a budget, an account passes to a cell only after every other cell is known to have given it up. */
    private int[] accounts(CellRecord cell, boolean mayRaise, long nowNs) {
        return cell.accounts.entrySet().stream()
                .filter(account -> nowNs - account.getValue().readNs() < policy.venueTimeoutNs())
                .mapToInt(Map.Entry::getKey)
                .filter(id -> cell.view().grant.includes(id) || (mayRaise && !isTradedElsewhere(id, cell)))
                .toArray();
    }

    private boolean isTradedElsewhere(int accountId, CellRecord owner) {
        return observed().stream().anyMatch(cell -> cell != owner && cell.mayTrade(accountId));
    }

    public FirmStatus status(long nowNs) {
        final List<CellRecord> observed = observed();
        final List<String> warnings = new ArrayList<>();
        final List<FirmStatus.Limit> limits = new ArrayList<>();
        for (final FirmLimit limit : policy.limits()) {
            final LimitStanding standing =
                    new LimitStanding(limit, limits.size(), observed, cell -> isGrantable(cell, nowNs));
            limits.add(standing.status(limit));
            if (!standing.isKnown()) {
                warnings.add("the budgets for " + limit.name()
                        + " cannot rise, because a price is missing: check the feeds");
            }
        }
        cells.forEach(cell -> warn(cell, observed, nowNs, warnings::add));
        return new FirmStatus(
                isActive(),
                policy.currency(),
                limits,
                cells.stream().map(cell -> status(cell, nowNs)).toList(),
                warnings);
    }

    private FirmStatus.Cell status(CellRecord cell, long nowNs) {
        final boolean isReachable = cell.isReachable(nowNs, policy.reachableNs());
        final List<Integer> accounts = isReachable
                ? IntStream.of(cell.view().grant.accountIds()).boxed().toList()
                : List.of();
        return new FirmStatus.Cell(cell.name, isReachable, isReachable && cell.view().hasValidBudget, accounts);
    }

    private void warn(CellRecord cell, List<CellRecord> observed, long nowNs, Consumer<String> warnings) {
        if (!cell.isReachable(nowNs, policy.reachableNs())) {
            warnings.accept("the cell " + cell.name + " does not respond: "
                    + (isActive() && !isUnderThisEpoch(cell)
                            ? "no budget can rise until it does"
                            : "its last budget stays reserved"));
        } else if (!cell.view().obstacle.isEmpty()) {
            warnings.accept("the cell " + cell.name + " gets no budget, because " + cell.view().obstacle);
        }
        cell.accounts.forEach((id, account) -> {
            if (nowNs - account.readNs() >= policy.venueTimeoutNs()) {
                warnings.accept(
                        "account " + id + " gets no budget, because its venue cannot be read: see this service's log");
            } else if (isTradedElsewhere(id, cell)) {
                warnings.accept("account " + id + " belongs to the cell " + cell.name
                        + ", but another cell still has it: stop that cell's gateway for it");
            }
            account.reported().keySet().stream()
                    .filter(holding ->
                            !holding.name().equals(policy.currency()) && LimitStanding.price(observed, holding) == null)
                    .map(Holding::name)
                    .sorted()
                    .reduce((one, other) -> one + ", " + other)
                    .ifPresent(names -> warnings.accept(
                            "account " + id + " holds " + names + ", which no cell prices and no limit counts"));
        });
    }
}

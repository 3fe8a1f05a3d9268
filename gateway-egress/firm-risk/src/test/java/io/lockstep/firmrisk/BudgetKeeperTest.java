package io.lockstep.firmrisk;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.firmrisk.budget.BudgetKeeper;
import io.lockstep.firmrisk.budget.CellView;
import io.lockstep.firmrisk.budget.FirmLimit;
import io.lockstep.firmrisk.budget.FirmPolicy;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.market.Venue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two real engines without orders, and a network without faults. */
final class BudgetKeeperTest {
    private static final long SECOND = 1_000_000_000;
    private static final long ONE = 100_000_000;
    private static final Venue VENUE = Venue.valueOf(IdleCell.VENUE.name());

    private final List<IdleCell> cells = new ArrayList<>();
    private final Map<Integer, Long> foreignLots = new HashMap<>();
    private final Set<String> unreachable = new HashSet<>();
    private final Set<Integer> unreadable = new HashSet<>();
    private long nowNs = 1_700_000_000 * SECOND;
    private FirmPolicy policy = policy(1_000, List.of(0), List.of(1));
    private BudgetKeeper keeper = new BudgetKeeper(policy, 0, 1, nowNs);

    BudgetKeeperTest() {
        List.of("a", "b").forEach(name -> cells.add(new IdleCell(name, cells.size(), nowNs)));
    }

    private static FirmPolicy policy(long limit, List<Integer> ofA, List<Integer> ofB) {
        final List<FirmLimit> limits = List.of(FirmLimit.ofAsset("BTC", limit * ONE), FirmLimit.ofDailyLoss(100 * ONE));
        return new FirmPolicy("USDT", limits, new TreeMap<>(Map.of("a", ofA, "b", ofB)), IdleCell.LIFETIME_NS, SECOND);
    }

    private void restart(FirmPolicy next) {
        policy = next;
        keeper = new BudgetKeeper(policy, 0, 2, nowNs);
    }

    private void run() {
        for (int step = 0; step < 30; step++) {
            nowNs += SECOND / 10;
            for (final IdleCell cell : cells) {
                cell.keepAlive(nowNs);
                final VenuePosition position = new VenuePosition(
                        "BTCUSDT", VenuePosition.Side.BOTH, foreignLots.getOrDefault(cell.accountId, 0L) * 1_000, 0);
                if (!unreadable.contains(cell.accountId)) {
                    keeper.onHoldings(cell.accountId, VENUE, List.of(), List.of(position), nowNs);
                }
                if (!unreachable.contains(cell.name)) {
                    keeper.onCell(cell.name, new CellView(cell.state(), "USDT", policy.limits()), nowNs);
                }
            }
            keeper.poll(
                    nowNs,
                    (name, serial, grant) -> cells.get(name.equals("a") ? 0 : 1).onGrant(serial, grant));
        }
    }

    private Grant grant(int cell) {
        return cells.get(cell).state().scopes().budget().grant();
    }

    private List<Long> shares(int line) {
        return Stream.of(0, 1)
                .map(cell -> Math.round(grant(cell).lines()[line].units() / (double) ONE))
                .toList();
    }

    @Test
    void shouldGrantABudgetToARestoredCell() {
        run();
        cells.set(1, new IdleCell("b", 1, nowNs));
        run();
        assertThat(shares(0)).containsExactly(500L, 500L);
    }

    @Test
    void shouldDivideWhatTheVenuesLeaveOfALimit() {
        run();
        assertThat(shares(0)).containsExactly(500L, 500L);
        assertThat(shares(1)).containsExactly(50L, 50L);

        foreignLots.put(1, -400L);
        run();
        assertThat(shares(0)).containsExactly(300L, 300L);

        foreignLots.put(1, 4_000L);
        run();
        assertThat(shares(0)).containsExactly(0L, 0L);
    }

    @Test
    void shouldReserveTheBudgetOfAnUnreachableCellAndWatchItsVenue() {
        run();
        unreachable.add("b");
        run();
        assertThat(shares(0).getFirst()).isEqualTo(500);
        assertThat(keeper.status(nowNs).warnings())
                .containsExactly("the cell b does not respond: its last budget stays reserved");

        foreignLots.put(1, 800L);
        run();
        assertThat(shares(0).getFirst()).isEqualTo(200);
    }

    @Test
    void shouldApplyALowerLimitWhileACellIsUnreachable() {
        run();
        unreachable.add("b");
        restart(policy(100, List.of(0), List.of(1)));
        run();

        assertThat(shares(0).getFirst()).isEqualTo(50);
        assertThat(grant(0).accountIds()).containsExactly(0);
    }

    @Test
    void shouldWithholdAnAccountThatCannotBeRead() {
        run();
        unreadable.add(1);
        run();
        assertThat(grant(0).accountIds()).containsExactly(0);
        assertThat(grant(1).accountIds()).isEmpty();

        unreadable.clear();
        run();
        assertThat(grant(1).accountIds()).containsExactly(1);
    }

    @Test
    void shouldNotGiveAnAccountToACellWhileAnotherHoldsItsLease() {
        run();
        restart(policy(1_000, List.of(0, 1), List.of()));
        run();

        assertThat(grant(0).accountIds()).containsExactly(0);
        assertThat(grant(1).accountIds()).isEmpty();
        assertThat(keeper.status(nowNs).warnings())
                .anyMatch(warning -> warning.startsWith("account 1 belongs to the cell a, but another"));
    }
}

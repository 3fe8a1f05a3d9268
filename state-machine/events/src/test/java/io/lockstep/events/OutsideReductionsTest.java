package io.lockstep.events;

import static io.lockstep.events.ScriptedLog.GATEWAY;
import static io.lockstep.events.ScriptedLog.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.BalanceReportEncoder;
import io.lockstep.codecs.log.PositionAssignedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.TransferReportEncoder;
import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each fill is 1,000 lots, which are 0.01 BTC. The whole log is within one second. */
final class OutsideReductionsTest {
    private static final long PRICE = 6_000_000;
    private static final long FILL_UNITS = 1_000_000;
    private static final long OUTSIDE = 0;

    private final ScriptedLog log = new ScriptedLog();
    private long venueId;

    OutsideReductionsTest() {
        open("BTC", 0);
        open("USDT", 1_000_000_000_000L);
        log.submit(Side.BUY, PRICE, 2_000);
        fill(1, Side.BUY);
        fill(1, Side.BUY);
    }

    private void open(String asset, long units) {
        log.send(
                GATEWAY,
                log.begin(new BalanceReportEncoder())
                        .epoch(1)
                        .walletUnits(units)
                        .isSettled((short) 1)
                        .asset(asset));
    }

    private void fill(long orderId, Side side) {
        log.fill(orderId, ++venueId, side, PRICE, "USDT");
    }

    private void transfer(long units) {
        log.send(
                GATEWAY,
                log.begin(new TransferReportEncoder())
                        .epoch(1)
                        .transactionId(++venueId)
                        .amountUnits(units)
                        .asset("BTC"));
    }

    private void assignToStrategy() {
        log.send(
                OPERATOR,
                log.begin(new StrategyDefinedEncoder())
                        .otherShardId(Shard.NONE)
                        .kind(ScriptedLog.FAULTY_KIND)
                        .name("trend"));
        log.send(
                OPERATOR,
                log.begin(new PositionAssignedEncoder())
                        .fromStrategyId(SyntheticOrder.NO_STRATEGY)
                        .toStrategyId(0));
    }

    private List<Notification> warnings(long snapshotPosition) {
        final List<Notification> all = new ArrayList<>();
        log.replay(
                new AlertMonitor(
                        Thresholds.DEFAULT,
                        MonitorState.startingAt(Instant.EPOCH),
                        Set::of,
                        (found, _) -> all.addAll(found)),
                StreamStart.BEGINNING,
                snapshotPosition);
        return all.stream()
                .filter(each -> each.topic() == Topic.UNPROTECTED_POSITION)
                .toList();
    }

    @Test
    void shouldWarnWhenTheSaleOfAnUnlistedDepositTakesAPositionAndItsStop() {
        log.stop(5_800_000, 2_000);
        fill(OUTSIDE, Side.SELL);
        fill(OUTSIDE, Side.SELL);
        transfer(2 * FILL_UNITS);

        assertThat(warnings(0))
                .satisfiesExactly(
                        first -> {
                            assertThat(first.title()).endsWith("(unassigned) was reduced outside Lockstep");
                            assertThat(first.text())
                                    .contains(
                                            "took 0.01000 of its 0.02000 coins, bought at 60000.00. What is left: 0.01000",
                                            "stop 58000.00 ARMED");
                        },
                        second -> {
                            assertThat(second.title()).endsWith("(unassigned) was closed outside Lockstep");
                            assertThat(second.text())
                                    .contains(
                                            "Nothing is left, and the stop at 58000.00 has ended.",
                                            "lockstep command adopt --stop");
                        });
    }

    @Test
    void shouldWarnOfAWithdrawalThatIsTheFirstEntryAfterASnapshot() {
        log.stop(5_800_000, 2_000);
        final long snapshotPosition = log.position();
        transfer(-2 * FILL_UNITS);

        assertThat(warnings(snapshotPosition)).hasSize(1);
    }

    @Test
    void shouldWarnOfAStrategysPositionBeforeItHasAStop() {
        assignToStrategy();
        assertThat(warnings(0)).isEmpty();

        fill(OUTSIDE, Side.SELL);

        assertThat(warnings(0))
                .extracting(Notification::title)
                .singleElement()
                .asString()
                .endsWith("(trend) was reduced outside Lockstep");
    }

    @Test
    void shouldNotWarnWhenUnownedCoinsCoverTheSale() {
        log.stop(5_800_000, 2_000);
        transfer(FILL_UNITS);
        fill(OUTSIDE, Side.SELL);

        assertThat(warnings(0)).isEmpty();
    }

    @Test
    void shouldNotWarnOfASaleInLockstep() {
        log.stop(5_800_000, 2_000);
        log.submit(Side.SELL, PRICE, 1_000);
        fill(3, Side.SELL);

        assertThat(log.events(Fill.class).getLast().orderId()).isEqualTo(3);
        assertThat(warnings(0)).isEmpty();
    }

    @Test
    void shouldNotWarnOfAManualPositionWithoutAStop() {
        fill(OUTSIDE, Side.SELL);

        assertThat(warnings(0)).isEmpty();
    }
}

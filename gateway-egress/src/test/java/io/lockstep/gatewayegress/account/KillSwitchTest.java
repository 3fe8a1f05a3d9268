package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.gatewayegress.GracefulShutdown;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.risk.GateLimits;
import io.lockstep.gatewayegress.risk.KillFiles;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A kill file appears: what is at the venue is cancelled by the gateway itself, and nothing leaves until the file is gone. */
final class KillSwitchTest extends AccountFixture {
    private static final int BTC = 3;
    private static final int ETH = 4;

    @SuppressWarnings("NullAway.Init")
    private BookOnlyVenue venue;

    private long orderId;

    @BeforeEach
    void trade() throws IOException {
        gateway = new AccountGateway(
                5,
                1,
                settings(),
                journal,
                new AssetRiskGate(
                        new KillFiles(directory.resolve("kill"), 5), new GateLimits(100, 1_000, 1L << 50, 20)),
                writer,
                new GatewayStatistics(),
                listener -> {
                    venue = new BookOnlyVenue(listener, 1);
                    return venue;
                });
        lease(7);
        run(1);
        assertThat(gateway.isTrading()).isTrue();
        Files.createDirectory(directory.resolve("kill.d"));
    }

    private AttemptId place(int shardId) {
        return place(shardId, nowNs);
    }

    private AttemptId place(int shardId, long wantedNs) {
        final AttemptId id = new AttemptId(shardId, ++orderId, 1);
        gateway.onPlace(
                nowNs,
                new PlaceRequest(
                        id,
                        7,
                        Side.BUY,
                        OrderType.LIMIT,
                        TimeInForce.GTC,
                        false,
                        false,
                        100,
                        1,
                        wantedNs,
                        nowNs + SECOND_NS,
                        0));
        return id;
    }

    private Path kill(String name) throws IOException {
        return Files.createFile(directory.resolve(name));
    }

    @Test
    void shouldCancelEverythingAndLetNothingLeaveUntilTheFileIsGone() throws IOException {
        place(BTC);
        place(BTC);
        place(ETH);
        final Path file = kill("kill");
        run(1);
        assertThat(venue.open).isEmpty();
        assertThat(venue.cancelsAsked).as("once each").isEqualTo(3);
        assertThat(executions).contains("CANCELLED of 1-1", "CANCELLED of 2-1", "CANCELLED of 3-1");

        place(ETH);
        run(1);
        assertThat(venue.open).isEmpty();
        assertThat(executions).last().isEqualTo("NOT_SENT of 4-1");
        assertThat(closed).as("the engine halts the account").isOne();

        Files.delete(file);
        run(1);
        final AttemptId id = place(ETH);
        run(1);
        assertThat(venue.open).containsOnlyKeys(id);
    }

    @Test
    void shouldCancelWithoutTheCluster() throws IOException {
        place(BTC);
        place(ETH);
        gateway.onLeaseLost();
        run(10);
        assertThat(venue.open).hasSize(2);
        venue.refusals = 1;
        kill("kill.d/everything");
        run(1);
        assertThat(venue.open).isEmpty();
        run(60);
        assertThat(venue.cancelsAsked).as("it finds out that they are gone").isEqualTo(3);
    }

    @Test
    void shouldStopWhatACommandNamesAndNothingElse() throws IOException {
        place(BTC);
        final AttemptId eth = place(ETH);
        kill("kill.d/account-6");
        kill("kill.d/shard-33");
        kill("kill.d/shard-BTCUSDT.usdm#6");
        run(1);
        assertThat(venue.open).hasSize(2);

        final Path file = kill("kill.d/shard-btcusdt.USDM#5");
        run(1);
        place(BTC);
        final AttemptId second = place(ETH);
        run(1);
        assertThat(venue.open).containsOnlyKeys(eth, second);

        assertThat(executions).as("held back").doesNotContain("NOT_SENT of 3-1");
        run(1);
        assertThat(executions).last().isEqualTo("NOT_SENT of 3-1");
        assertThat(notSentCauses).containsExactly(NotSentCause.KILL_FILE);

        kill("kill.d/account-5");
        Files.delete(file);
        run(1);
        assertThat(venue.open).isEmpty();
        place(ETH);
        run(1);
        assertThat(venue.open).isEmpty();
        assertThat(closed).as("the command itself tells the engine").isZero();
    }

    @Test
    void shouldAskAgainUntilTheOrderIsGone() throws IOException {
        place(BTC);
        venue.refusals = 3;
        kill("kill");
        run(5);
        assertThat(venue.open).isEmpty();
        assertThat(venue.cancelsAsked).isEqualTo(4);
        assertThat(Collections.frequency(executions, "CANCEL_REJECTED of 1-1"))
                .as("the engine did not ask for it")
                .isZero();
    }

    @Test
    void shouldCancelWhatWasOnItsWay() throws IOException {
        venue.isFar = true;
        place(BTC);
        kill("kill");
        run(1);
        assertThat(venue.cancelsAsked).as("by its name, before it is there").isPositive();
        venue.arrive();
        assertThat(venue.open).hasSize(1);
        run(3);
        assertThat(venue.open).isEmpty();
        assertThat(executions).last().isEqualTo("CANCELLED of 1-1");
    }

    /** The engine wanted it before the halt was in its log, and it comes when the command has removed its file. */
    @Test
    void shouldNotSendLaterWhatWasWantedMeanwhile() throws IOException {
        final Path file = kill("kill.d/everything");
        run(1);
        final long wantedNs = nowNs - SECOND_NS / 2;
        Files.delete(file);
        run(1);
        place(BTC, wantedNs);
        assertThat(venue.open).isEmpty();
        assertThat(place(BTC)).isIn(venue.open.keySet());
    }

    private List<String> shutDown(GracefulShutdown.Policy policy, boolean hasStandby) {
        return shutDown(policy, hasStandby, () -> {});
    }

    private List<String> shutDown(GracefulShutdown.Policy policy, boolean hasStandby, Runnable onRenewal) {
        final GracefulShutdown.Engine engine = new GracefulShutdown.Engine() {
            @Override
            public void renewLeases() {
                onRenewal.run();
            }

            @Override
            public boolean hasResponded() {
                return true;
            }
        };
        final GracefulShutdown shutdown = new GracefulShutdown(policy);
        shutdown.add(5, new AccountShutdown(gateway), hasStandby);
        return shutdown.run(engine, () -> run(1), () -> nowNs);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPlaceTheBackstopThatReplacesAnExitAtShutdown(boolean isExitAtVenue) {
        final AttemptId backstop = new AttemptId(BTC, 9, ClientOrderId.STOP_ATTEMPT);
        if (isExitAtVenue) {
            place(BTC);
        }

        shutDown(GracefulShutdown.Policy.CANCEL, false, () -> {
            assertThat(gateway.killedShards()).containsExactly(Shard.NONE);
            if (orderId == 0) {
                place(BTC);
            } else if (venue.open.isEmpty()
                    && executions.stream().anyMatch(each -> each.matches("(CANCELLED|NOT_SENT).*"))) {
                gateway.onPlace(
                        nowNs,
                        new PlaceRequest(
                                backstop,
                                7,
                                Side.SELL,
                                OrderType.STOP_MARKET,
                                TimeInForce.GTC,
                                false,
                                false,
                                0,
                                1,
                                nowNs,
                                nowNs + SECOND_NS,
                                90));
            }
        });

        assertThat(venue.open).containsOnlyKeys(backstop);
        run(1);
        assertThat(executions).last().asString().startsWith("ACCEPTED of 9-");
    }

    @Test
    void shouldCancelItsOrdersWhenItShutsDownWithoutAStandby() {
        place(BTC);
        place(ETH);

        assertThat(shutDown(GracefulShutdown.Policy.CANCEL, false)).isEmpty();

        assertThat(venue.open).isEmpty();
        assertThat(executions).contains("CANCELLED of 1-1", "CANCELLED of 2-1");
        assertThat(closed).as("a shutdown halts nothing").isZero();
    }

    @Test
    void shouldCancelAtShutdownAfterTheClusterHasGone() {
        place(BTC);
        gateway.onLeaseLost();

        assertThat(shutDown(GracefulShutdown.Policy.CANCEL, false)).isEmpty();
        assertThat(venue.open).isEmpty();
    }

    @Test
    void shouldSendNoOrderWhileItShutsDown() {
        final AccountShutdown shutdown = new AccountShutdown(gateway);
        shutdown.cancelOrders();
        place(BTC);
        shutdown.finish();
        run(1);

        assertThat(venue.open).isEmpty();
        assertThat(executions).containsExactly("NOT_SENT of 1-1");
        assertThat(notSentCauses).containsExactly(NotSentCause.SHUTDOWN);
    }

    @Test
    void shouldListTheOrdersThatItLeavesAtShutdown() {
        final String name = place(ETH).clientOrderId(1);

        assertThat(shutDown(GracefulShutdown.Policy.CANCEL, true))
                .singleElement(STRING)
                .contains("for the standby gateway", "order 1 on ETHUSDT", name);
        assertThat(shutDown(GracefulShutdown.Policy.KEEP, false))
                .singleElement(STRING)
                .contains("KEEP", name);
        assertThat(venue.cancelsAsked).isZero();

        venue.refusals = Integer.MAX_VALUE;
        assertThat(shutDown(GracefulShutdown.Policy.CANCEL, false))
                .singleElement(STRING)
                .contains("did not confirm", name);
    }
}

package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.LeaseRequestDecoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.SendJournal;
import java.io.IOException;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The venue or the send journal has order 40, which the log may not have. */
final class LostOrdersTest extends AccountFixture {
    private LeaseRequestDecoder leaseRequest() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LeaseRequestEncoder.BLOCK_LENGTH]);
        gateway.history().describe(new LeaseRequestEncoder().wrap(buffer, 0));
        return new LeaseRequestDecoder().wrap(buffer, 0, buffer.capacity(), LeaseRequestDecoder.SCHEMA_VERSION);
    }

    private void leaseUpTo(long epoch, long highestOrderId) {
        gateway.history().onOrderIds(epoch, highestOrderId);
        lease(epoch);
    }

    private void restingOrder() {
        open.add("{\"symbol\":\"BTCUSDT\",\"orderId\":7,\"clientOrderId\":\"" + OURS + "\",\"status\":\"NEW\"}");
    }

    @Test
    void shouldSendNothingAfterFindingAnUnissuedOpenOrder() {
        restingOrder();
        leaseUpTo(7, 39);
        gateway.onPlace(nowNs, order(nowNs, nowNs + 60 * SECOND_NS));
        run(5);
        assertThat(asked).doesNotContain("order.place");
        assertThat(gateway.isTrading()).isFalse();
        assertThat(gateway.history().isUnreported()).isTrue();
        assertThat(leaseRequest().unissuedOrderId()).isEqualTo(40);
    }

    @Test
    void shouldReportAnUnissuedOrdersFillOnlyUnderTheNextLease() {
        lastTradeId = 1;
        trade(2, false);
        leaseUpTo(7, 39);
        run(2);
        assertThat(executions).isEmpty();
        assertThat(leaseRequest().unissuedOrderId()).isEqualTo(40);

        gateway.onLeaseLost();
        leaseUpTo(8, 1_000_000);
        run(2);
        assertThat(executions).containsExactly("FILL of 40-2");
        assertThat(gateway.isTrading()).isTrue();
        assertThat(leaseRequest().unissuedOrderId()).isZero();
    }

    /** The account trades before the shard of order 40 is defined. */
    private void leaseEmptyLog() {
        gateway.history().onOrderIds(7, 0);
        gateway.onGranted(nowNs);
        gateway.onLease(7, List.of(shard(4, "ETH")), List.of());
        gateway.onOutboxComplete();
        run(2);
        assertThat(gateway.isTrading()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFindAnUnissuedOrderOnALateShardOfAnEmptyLog(boolean isOpen) {
        if (isOpen) {
            restingOrder();
        } else {
            trade(2, false);
        }
        leaseEmptyLog();
        gateway.onShard(shard(3, "BTC"));
        gateway.onPlace(nowNs, order(nowNs, nowNs + 60 * SECOND_NS));
        run(15);
        assertThat(leaseRequest().unissuedOrderId()).isEqualTo(40);
        assertThat(asked).doesNotContain("order.place");
        assertThat(executions).isEmpty();
    }

    @Test
    void shouldTradeALateShardOfAnEmptyLogAndNotPauseForAnother() {
        leaseEmptyLog();
        gateway.onShard(shard(3, "BTC"));
        gateway.onPlace(nowNs, order(nowNs, nowNs + 60 * SECOND_NS));
        run(2);
        assertThat(asked).containsOnlyOnce("order.place");

        trade(2, true);
        gateway.onShard(shard(5, "XRP"));
        assertThat(gateway.isTrading()).isTrue();
        run(15);
        assertThat(gateway.history().isUnreported()).isFalse();
    }

    @Test
    void shouldAcceptOrdersThatTheEngineIssued() {
        restingOrder();
        leaseUpTo(7, 40);
        run(2);
        assertThat(gateway.isTrading()).isTrue();
    }

    @Test
    void shouldAcceptHigherIdsOnceItHasTraded() {
        leaseUpTo(7, 39);
        run(2);
        trade(2, false);
        gateway.onDown();
        gateway.onReady();
        run(2);
        assertThat(executions).containsExactly("FILL of 40-2");
        assertThat(gateway.history().isUnreported()).isFalse();
    }

    @Test
    void shouldAcceptASuccessorsOrdersAfterLosingALeaseBeforeTrading() {
        leaseUpTo(7, 39);
        gateway.onLeaseLost();
        gateway.onUnclear(shard(ATTEMPT.shardId(), "BTC"), OURS);
        assertThat(leaseRequest().unissuedOrderId()).isZero();
    }

    @Test
    void shouldDescribeTheJournalAlikeAfterARestart() throws IOException {
        journal.beforeSend(new AttemptId(3, 41, 1));
        journal.beforeSend(ATTEMPT);
        final LeaseRequestDecoder request = leaseRequest();
        assertThat(request.highestSentOrderId()).isEqualTo(41);
        assertThat(request.lastSentOrderId()).isEqualTo(40);
        assertThat(request.lastSentAttempt()).isEqualTo(2);

        journal.close();
        journal = new SendJournal(directory, 1, () -> nowNs - SECOND_NS);
        assertThat(journal.knowsSinceNs()).isEqualTo(request.journalSinceNs());
        assertThat(journal.highestOrderId()).isEqualTo(41);
        assertThat(journal.last()).isEqualTo(ATTEMPT);
    }
}

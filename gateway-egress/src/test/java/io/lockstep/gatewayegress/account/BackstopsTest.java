package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.ResolveRequest;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.statemachine.engine.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backstop that the gateway has inherited at USD-M. */
final class BackstopsTest extends AccountFixture {
    private static final AttemptId STOP = new AttemptId(3, 41, ClientOrderId.STOP_ATTEMPT, 6);

    @Override
    AccountSettings settings() {
        return new AccountSettings(1, SECOND_NS, 60 * SECOND_NS, 10 * SECOND_NS, false);
    }

    private static String algo(String name, String status, String orderId) {
        return "{\"algoId\":7,\"clientAlgoId\":\"%s\",\"algoStatus\":\"%s\",\"actualOrderId\":\"%s\"}"
                .formatted(name, status, orderId);
    }

    private void respond(String path, String body) {
        responses.put(path, VenueWire.RestAnswer.of(200, body));
    }

    private void takeOver(List<AttemptId> known) {
        lastTradeId = 1;
        respond("algoOrder", algo(STOP.clientOrderId(1), "NEW", ""));
        respond("openAlgoOrders", "[" + algo(STOP.clientOrderId(1), "NEW", "") + "]");
        gateway.onLease(7, List.of(shard(3, "BTC")), known);
        gateway.onOutboxComplete();
        run(2);
        assertThat(gateway.isTrading()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAttributeAFillWithoutTheTriggersEvent(boolean isStreamed) {
        takeOver(List.of(STOP));
        respond("algoOrder", algo(STOP.clientOrderId(1), "FINISHED", "7"));
        respond("openAlgoOrders", "[]");
        foundAs = "\"status\":\"FILLED\"";
        trade(5, isStreamed);
        run(isStreamed ? 1 : 30);
        assertThat(fills).containsExactly("5 of order 41 on shard 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXPIRED", "CANCELLED"})
    void shouldReportAFillThatTheStreamLostBeforeTheEnd(VenueOrder.Status end) {
        takeOver(List.of(STOP));
        executions.clear();
        respond("algoOrder", algo(STOP.clientOrderId(1), "FINISHED", "7"));
        foundAs = "\"status\":\"EXPIRED\",\"executedQty\":\"0.001\"";
        trade(5, false);
        gateway.onOrder(
                shard(3, "BTC"), new VenueOrder(STOP.clientOrderId(1), 7, end, FillOrigin.ORDER, "0.001"), nowNs);
        run(1);
        assertThat(executions).containsExactly("FILL of 41-65535", "EXPIRED of 41-65535");
    }

    @Test
    void shouldNotGiveItTheFillOfAnOrderWithTheSameNumber() {
        takeOver(List.of(STOP));
        trade(5, true);
        run(2);
        assertThat(fills).containsExactly("5 of order 40 on shard 3");
    }

    /** Freqtrade #12681. */
    @Test
    void shouldKeepAListedStopThatQueriesDoNotFind() {
        takeOver(List.of(STOP));
        responses.put("algoOrder", VenueWire.RestAnswer.of(400, "{\"code\":-2013,\"msg\":\"Order does not exist.\"}"));
        gateway.onUnclear(shard(3, "BTC"), STOP.clientOrderId(1));
        run(10);
        assertThat(executions).containsExactly("ACCEPTED of 41-65535");
        respond("openAlgoOrders", "[]");
        run(30);
        assertThat(executions).last().isEqualTo("CANCELLED of 41-65535");
    }

    @Test
    void shouldReportTheOwnerOfALostBackstopThatHasTriggered() {
        respond("allAlgoOrders", "[" + algo(STOP.clientOrderId(1), "FINISHED", "7") + "]");
        takeOverAfterRenamedFill();
        assertThat(fills).containsExactly("5 of order 41 on shard 3");
        assertThat(owners).containsExactly(6);
    }

    @Test
    void shouldReportAFillAsForeignIfTheStopHistoryKeepsFailing() {
        responses.put("allAlgoOrders", VenueWire.RestAnswer.of(503, ""));
        takeOverAfterRenamedFill();
        assertThat(fills).isEmpty();
        run(10);
        assertThat(fills).containsExactly("5 of order 0 on shard 3");
        assertThat(gateway.isTrading()).isTrue();
    }

    private void takeOverAfterRenamedFill() {
        foundName = "renamed";
        lastTradeId = 1;
        trade(5, false);
        lease(7);
        run(2);
    }

    @Test
    void shouldCancelAnOrphan() {
        takeOver(List.of());
        run(6);
        assertThat(asked).contains("algoOrder.cancel");
    }

    @Test
    void shouldKeepALostBackstopThatTheEngineAdopts() {
        respond("openAlgoOrders", "[" + algo(STOP.clientOrderId(1), "NEW", "") + "]");
        gateway.history().onOrderIds(6, STOP.orderId() - 1);
        gateway.onLease(6, List.of(shard(3, "BTC")), List.of());
        run(2);
        assertThat(gateway.history().isUnreported()).isTrue();
        assertThat(asked).doesNotContain("algoOrder.cancel");
        takeOver(List.of());
        assertThat(executions).contains("ACCEPTED of 41-0");
        assertThat(owners).containsOnly(6);

        gateway.onResolve(new ResolveRequest(STOP, 0, 0, 0, 0));
        run(30);
        assertThat(executions).last().isEqualTo("ACCEPTED of 41-65535");
        assertThat(asked).doesNotContain("algoOrder.cancel");
    }

    @Test
    void shouldReportAForeignConditionalOrder() {
        takeOver(List.of(STOP));
        respond("openAlgoOrders", "[" + algo("by-hand", "NEW", "") + "]");
        run(20);
        assertThat(executions).containsOnlyOnce("ACCEPTED of 0-0");
        assertThat(asked).doesNotContain("algoOrder.cancel");
    }

    @Test
    void shouldSurviveAKillFileAndAShutdown() throws IOException {
        takeOver(List.of(STOP));
        assertThat(gateway.killedShards()).isEmpty();
        Files.createFile(directory.resolve("kill"));
        new AccountShutdown(gateway).cancelOrders();
        run(2);
        assertThat(gateway.killedShards()).containsExactly(Shard.NONE);
        assertThat(asked).doesNotContain("algoOrder.cancel");
        assertThat(new AccountShutdown(gateway).hasOpenOrders()).isFalse();
    }

    @Test
    void shouldReportTheKillFileOfOneShard() throws IOException {
        takeOver(List.of(STOP));
        final Path file = Files.createFile(
                Files.createDirectory(directory.resolve("kill.d")).resolve("shard-" + STOP.shardId()));
        run(2);
        assertThat(gateway.killedShards()).containsExactly(STOP.shardId());
        Files.delete(file);
        run(2);
        assertThat(gateway.killedShards()).isEmpty();
    }

    @Test
    void shouldStopAnInheritedCountdownOnce() {
        takeOver(List.of(STOP, ATTEMPT));
        run(30);
        assertThat(asked)
                .filteredOn(each -> each.contains("countdown"))
                .singleElement()
                .asString()
                .endsWith("countdownTime=0");
    }

    @Test
    void shouldEndAFilledStopWhoseFillsNeverCome() {
        takeOver(List.of(STOP));
        respond("algoOrder", algo(STOP.clientOrderId(1), "FINISHED", "7"));
        respond("openAlgoOrders", "[]");
        foundAs = "\"status\":\"FILLED\"";
        run(60);
        assertThat(executions).isEmpty();
        gateway.onUnclear(shard(3, "BTC"), STOP.clientOrderId(1));
        run(2);
        assertThat(executions).containsExactly("EXPIRED of 41-65535");
    }
}

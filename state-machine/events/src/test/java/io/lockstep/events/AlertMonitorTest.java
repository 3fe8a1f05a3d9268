package io.lockstep.events;

import static io.lockstep.events.ScriptedLog.APPROVER;
import static io.lockstep.events.ScriptedLog.FEED;
import static io.lockstep.events.ScriptedLog.GATEWAY;
import static io.lockstep.events.ScriptedLog.MEMBER;
import static io.lockstep.events.ScriptedLog.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.log.BalanceReportEncoder;
import io.lockstep.codecs.log.BotDeploymentChangedEncoder;
import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.DeploymentAction;
import io.lockstep.codecs.log.DiskReportEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SignalReceivedEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.codecs.log.TradingStateSetEncoder;
import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.services.PlainInstrument;
import io.lockstep.statemachine.engine.Shard;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each alert rule, on a real engine. */
final class AlertMonitorTest {
    private static final long USDT = 100_000_000;
    private static final MonitorState FROM_BEGINNING = MonitorState.startingAt(Instant.EPOCH);

    private final ScriptedLog log = new ScriptedLog();
    private long epoch = 1;
    private long changes;

    AlertMonitorTest() {
        log.open(APPROVER, "OPERATOR:bob");
    }

    /** Time passes while the gateway keeps its lease. */
    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            log.elapse(Duration.ofSeconds(1));
            log.send(GATEWAY, log.begin(new LeaseRenewEncoder()).epoch(epoch));
        }
    }

    private void setState(Scope scope, TradingState state) {
        log.send(
                OPERATOR,
                log.begin(new TradingStateSetEncoder()).scopeKind(scope).state(state));
    }

    private void resume(Scope scope) {
        setState(scope, TradingState.ACTIVE);
        log.send(
                APPROVER,
                log.begin(new ChangeDecidedEncoder()).changeId(++changes).approved((short) 1));
    }

    /** Buys 0.01 BTC at 60,000, so a move of 100 is 1 USDT. */
    private void buyWithDailyLossLimit(long limitUsdt) {
        log.submit(Side.BUY, 6_000_000, 1_000);
        log.fill(1, 1, Side.BUY, 6_000_000, "USDT");
        log.send(
                OPERATOR,
                log.begin(new RiskLimitSetEncoder())
                        .scopeKind(Scope.TOTAL)
                        .limitKind(RiskLimit.DAILY_LOSS_UNITS)
                        .value(limitUsdt * USDT));
        pass(2);
    }

    private void price(long usdt) {
        log.quote(0, usdt * 100);
        pass(2);
    }

    private void feed(FeedState state) {
        log.send(FEED, log.begin(new FeedStatusEncoder()).state(state));
    }

    private void balance(long usdt) {
        log.send(
                GATEWAY,
                log.begin(new BalanceReportEncoder())
                        .epoch(epoch)
                        .walletUnits(usdt * USDT)
                        .isSettled((short) 1)
                        .asset("USDT"));
    }

    private void report(ExecutionKind kind) {
        log.send(
                GATEWAY,
                log.begin(new ExecutionReportEncoder())
                        .epoch(epoch)
                        .orderId(1)
                        .attempt(1)
                        .side(Side.BUY)
                        .liquidity(Liquidity.TAKER)
                        .fillOrigin(FillOrigin.ORDER)
                        .kind(kind));
    }

    private List<Notification> notifications(MonitorState start, Set<Integer> disconnected) {
        final List<Notification> all = new ArrayList<>();
        final Cursor cursor = start.cursor();
        final AlertMonitor monitor =
                new AlertMonitor(Thresholds.DEFAULT, start, () -> disconnected, (found, _) -> all.addAll(found));
        monitor.setMembers(List.of("a:1", "b:1", "c:1"));
        log.replay(
                monitor,
                cursor == null ? StreamStart.BEGINNING : start.streamStart(),
                cursor == null ? 0 : cursor.position() / 500 * 500);
        return all;
    }

    private List<Notification> notifications(Topic topic) {
        return notifications(FROM_BEGINNING, Set.of()).stream()
                .filter(each -> each.topic() == topic)
                .toList();
    }

    /** Each as seconds since the log's start, status, severity and title. */
    private static List<String> lines(List<Notification> notifications) {
        return notifications.stream()
                .map(each -> (EpochNanos.of(each.time()) - ScriptedLog.START_NS) / 1_000_000_000 + " " + each.status()
                        + " " + each.severity() + " " + each.title())
                .toList();
    }

    @Test
    void shouldBeSilentWhileAllIsWell() {
        pass(60);
        assertThat(notifications(FROM_BEGINNING, Set.of())).isEmpty();
    }

    @Test
    void shouldWarnNearTheDailyLossLimitAndReportTheHaltOnce() {
        buyWithDailyLossLimit(10);
        price(59_210);
        price(59_200);
        price(59_250);
        price(59_190);
        price(58_800);
        pass(30);
        price(60_000);
        resume(Scope.TOTAL);

        assertThat(lines(notifications(Topic.LOSS_LIMIT)))
                .containsExactly(
                        "5 FIRING WARNING The daily loss of the whole cell is near its limit",
                        "43 RESOLVED WARNING The daily loss of the whole cell is near its limit");
        final List<Notification> halts = notifications(Topic.HALT);
        assertThat(lines(halts))
                .containsExactly(
                        "11 FIRING CRITICAL Trading halted on the whole cell: daily loss limit exceeded",
                        "44 RESOLVED CRITICAL Trading halted on the whole cell: daily loss limit exceeded");
        assertThat(halts.getFirst().text()).startsWith("The daily loss is 12 USDT, and the limit is 10 USDT.");
        assertThat(halts.getFirst().scopes()).isEmpty();
        assertThat(halts.getLast().text()).isEqualTo("It lasted 33 s.");
    }

    @Test
    void shouldReportAHaltThatEndsWithinASecondAndItsApproval() {
        pass(1);
        setState(Scope.SHARD, TradingState.REDUCING);
        setState(Scope.SHARD, TradingState.HALTED);
        resume(Scope.SHARD);

        assertThat(lines(notifications(Topic.HALT)))
                .containsExactly(
                        "1 FIRING WARNING Trading reduce-only on BTC/USDT at Binance: operator command",
                        "1 FIRING CRITICAL Trading halted on BTC/USDT at Binance: operator command",
                        "1 RESOLVED CRITICAL Trading halted on BTC/USDT at Binance: operator command");
        assertThat(notifications(Topic.HALT).getFirst().scopes())
                .containsExactly("account:0", "instrument:SYMBOL0.spot", "shard:SYMBOL0.spot#0");
        final List<Notification> approvals = notifications(Topic.APPROVAL_PENDING);
        assertThat(lines(approvals))
                .containsExactly(
                        "1 FIRING WARNING Change 1 needs approval: resume trading on BTC/USDT at Binance",
                        "1 RESOLVED WARNING Change 1 needs approval: resume trading on BTC/USDT at Binance");
        assertThat(approvals.getFirst().text()).startsWith("Requested by alice.");
        assertThat(approvals.getLast().text()).startsWith("Approved by bob.");
    }

    @Test
    void shouldReportARepeatedLedgerDifferenceOnce() {
        balance(1_000);
        for (int i = 0; i < 3; i++) {
            pass(10);
            balance(900 - i);
        }
        resume(Scope.SHARD);

        final List<Notification> differences = notifications(Topic.LEDGER_DIFFERENCE);
        assertThat(lines(differences))
                .containsExactly(
                        "10 FIRING CRITICAL Ledger difference in the USDT wallet of the Binance account",
                        "30 RESOLVED CRITICAL Ledger difference in the USDT wallet of the Binance account");
        assertThat(differences.getFirst().text())
                .startsWith("The ledger has 1000 USDT, but the venue reports 900 USDT.");
    }

    @Test
    void shouldIgnoreBrieflyStaleDataAndNotFlap() {
        for (final int seconds : new int[] {5, 15, 15}) {
            feed(FeedState.STALE);
            pass(seconds);
            feed(FeedState.SYNCED);
            log.quote(0, 6_000_000);
            pass(5);
        }
        pass(20);

        assertThat(lines(notifications(Topic.STALE_FEED)))
                .containsExactly(
                        "21 FIRING WARNING Market data of BTC/USDT at Binance is stale",
                        "56 RESOLVED WARNING Market data of BTC/USDT at Binance is stale");
    }

    @Test
    void shouldReportAMissingGatewayAndItsOrderInDoubt() {
        log.submit(Side.BUY, 5_990_000, 1_000);
        for (int i = 0; i < 20; i++) {
            log.elapse(Duration.ofSeconds(1));
        }
        log.send(GATEWAY, log.begin(new LeaseRequestEncoder()).gatewayId(1));
        epoch++;
        report(ExecutionKind.CANCELLED);
        pass(20);

        assertThat(lines(notifications(Topic.VENUE_DOWN)))
                .containsExactly(
                        "13 FIRING CRITICAL The venue of the Binance account is unreachable",
                        "31 RESOLVED CRITICAL The venue of the Binance account is unreachable");
        assertThat(notifications(Topic.VENUE_DOWN).getFirst().text()).startsWith("No gateway holds");
        assertThat(lines(notifications(Topic.ORDER_IN_DOUBT)))
                .containsExactly(
                        "15 FIRING CRITICAL An order on BTC/USDT at Binance is in doubt",
                        "31 RESOLVED CRITICAL An order on BTC/USDT at Binance is in doubt");
    }

    @Test
    void shouldReportAVenueThatIsDisconnectedOrDoesNotRespond() {
        pass(12);
        assertThat(notifications(FROM_BEGINNING, Set.of(0)))
                .singleElement()
                .satisfies(each -> assertThat(each.text()).startsWith("Gateway 1 has no connection to the venue."));

        log.submit(Side.BUY, 5_990_000, 1_000);
        pass(15);
        assertThat(notifications(Topic.VENUE_DOWN))
                .singleElement()
                .satisfies(each -> assertThat(each.text()).startsWith("A request for order 1 has no response"));
    }

    @Test
    void shouldReportAStrategyFaultUntilItsRestart() {
        log.send(
                OPERATOR,
                log.begin(new StrategyDefinedEncoder())
                        .otherShardId(Shard.NONE)
                        .kind(ScriptedLog.FAULTY_KIND)
                        .name("trend"));
        log.send(OPERATOR, log.begin(new StrategyCommandEncoder()).action(StrategyAction.START));
        price(60_001);
        log.send(OPERATOR, log.begin(new StrategyCommandEncoder()).action(StrategyAction.START));

        final List<Notification> all = notifications(FROM_BEGINNING, Set.of());
        assertThat(lines(all))
                .containsExactly(
                        "0 FIRING CRITICAL Strategy trend has faulted",
                        "2 RESOLVED CRITICAL Strategy trend has faulted");
        assertThat(all.getFirst().text()).contains("java.lang.ArithmeticException");
        assertThat(all.getFirst().scopes()).contains("strategy:trend", "account:0");
    }

    @Test
    void shouldReportAnEndlessLoopUntilTradingResumes() {
        log.level = 9;
        log.send(
                OPERATOR,
                log.begin(new StrategyDefinedEncoder())
                        .otherShardId(Shard.NONE)
                        .kind(ScriptedLog.LOOPING_KIND)
                        .name("trend"));
        log.send(OPERATOR, log.begin(new StrategyCommandEncoder()).action(StrategyAction.START));
        price(60_001);
        resume(Scope.STRATEGY);
        final String title = " CRITICAL Trading halted on strategy trend: an engine defect kept changing its orders";
        final List<Notification> all = notifications(Topic.HALT);
        assertThat(lines(all)).containsExactly("1 FIRING" + title, "2 RESOLVED" + title);
        assertThat(all.getFirst().text()).contains("Their exits still work.");
    }

    @Test
    void shouldReportLowDiskSpaceAndElections() {
        log.open(MEMBER, "MEMBER:member-0");
        for (final int space : new int[] {1, 2, 0}) {
            log.put(
                    MEMBER,
                    log.begin(new DiskReportEncoder()).memberId((short) 0).space((short) space));
            pass(1);
        }
        log.elect();

        assertThat(lines(notifications(FROM_BEGINNING, Set.of())))
                .containsExactly(
                        "1 FIRING WARNING The disk of member 0 is low on space",
                        "1 FIRING CRITICAL Trading is reduce-only: most members are low on disk space",
                        "2 FIRING CRITICAL The disk of member 0 is nearly full",
                        "3 RESOLVED CRITICAL Trading is reduce-only: most members are low on disk space",
                        "3 RESOLVED CRITICAL The disk of member 0 is nearly full",
                        "3 EVENT WARNING Member 1 was elected leader");
        assertThat(notifications(FROM_BEGINNING, Set.of()))
                .extracting(Notification::text)
                .anyMatch(text -> text.endsWith("the disk. Member 0 runs at a:1."))
                .anyMatch(text -> text.endsWith("running. Member 1 runs at b:1."));
    }

    @Test
    void shouldReportEveryFillButARepeatedAnomalyEveryFiveMinutes() {
        for (int trade = 1; trade <= 4; trade++) {
            log.fill(77, trade, Side.SELL, 6_000_050, "USDT");
            pass(100);
        }

        assertThat(notifications(Topic.FILL))
                .hasSize(4)
                .allSatisfy(
                        each -> assertThat(each.title()).isEqualTo("Sold 0.01 BTC at 60000.5 on BTC/USDT at Binance"));
        assertThat(lines(notifications(Topic.ANOMALY)))
                .containsExactly(
                        "0 EVENT WARNING Anomaly on BTC/USDT at Binance: fill of unknown order",
                        "300 EVENT WARNING Anomaly on BTC/USDT at Binance: fill of unknown order");
    }

    @Test
    void shouldSummariseEachDay() {
        buyWithDailyLossLimit(1_000);
        price(60_500);
        log.elapse(Duration.ofHours(2));
        log.quote(0, 6_030_000);
        log.elapse(Duration.ofHours(24));

        final List<Notification> summaries = notifications(Topic.DAILY_SUMMARY);
        assertThat(summaries)
                .extracting(Notification::title)
                .containsExactly(
                        "Daily summary for 2023-11-14: net PnL +4.99925 USDT",
                        "Daily summary for 2023-11-15: net PnL -2 USDT");
        assertThat(summaries.getFirst().text()).isEqualTo("""
            Fills: 1.
            USDT: realised 0, unrealised +5, fees -0.00075, funding 0
            BTC/USDT at Binance: +4.99925 USDT""");
    }

    @Test
    void shouldSkipHistoryAtTheFirstStartButReportWhatStillHolds() {
        buyWithDailyLossLimit(1_000);
        setState(Scope.TOTAL, TradingState.HALTED);
        resume(Scope.TOTAL);
        setState(Scope.ACCOUNT, TradingState.HALTED);
        pass(20);

        final Instant start = EpochNanos.toInstant(ScriptedLog.START_NS).plusSeconds(10);
        assertThat(lines(notifications(MonitorState.startingAt(start), Set.of())))
                .containsExactly("10 FIRING CRITICAL Trading halted on the Binance account: operator command");
    }

    @Test
    void shouldNeitherLoseNorRepeatANotificationAfterARestartAtAnyPoint() throws IOException {
        buyWithDailyLossLimit(10);
        balance(1_000);
        price(59_150);
        balance(990);
        log.fill(77, 2, Side.BUY, 5_915_000, "USDT");
        feed(FeedState.STALE);
        pass(12);
        log.fill(77, 3, Side.SELL, 5_915_000, "USDT");
        feed(FeedState.SYNCED);
        price(58_000);
        resume(Scope.SHARD);
        pass(12);
        log.elapse(Duration.ofHours(2));
        log.elapse(Duration.ofSeconds(15));

        final ObjectMapper json = EventJson.newMapper();
        final List<Notification> all = new ArrayList<>();
        final Map<MonitorState, Integer> reportedBefore = new LinkedHashMap<>();
        log.replay(
                new AlertMonitor(Thresholds.DEFAULT, FROM_BEGINNING, Set::of, (found, state) -> {
                    all.addAll(found);
                    reportedBefore.put(state.get(), all.size());
                }),
                StreamStart.BEGINNING,
                0);

        assertThat(all)
                .extracting(Notification::topic)
                .contains(
                        Topic.HALT,
                        Topic.LOSS_LIMIT,
                        Topic.LEDGER_DIFFERENCE,
                        Topic.STALE_FEED,
                        Topic.ANOMALY,
                        Topic.DAILY_SUMMARY);
        assertThat(all).extracting(Notification::id).doesNotHaveDuplicates();
        assertThat(reportedBefore).hasSizeGreaterThan(30);
        for (final Map.Entry<MonitorState, Integer> each : reportedBefore.entrySet()) {
            final MonitorState stored = json.readValue(json.writeValueAsBytes(each.getKey()), MonitorState.class);
            assertThat(notifications(stored, Set.of()))
                    .as("after a restart at %s", stored.cursor())
                    .isEqualTo(all.subList(each.getValue(), all.size()));
        }
    }

    @Test
    void shouldReportAStopThatCannotWork() {
        buyWithDailyLossLimit(1_000);
        log.quote(0, 6_000_000);
        log.stop(5_900_000, 1_000);
        assertThat(notifications(Topic.UNPROTECTED_POSITION)).isEmpty();
        feed(FeedState.STALE);
        pass(2);
        assertThat(notifications(Topic.UNPROTECTED_POSITION))
                .as("during a failover")
                .isEmpty();
        pass(2);

        assertThat(lines(notifications(Topic.UNPROTECTED_POSITION)))
                .containsExactly("6 FIRING CRITICAL A position on BTC/USDT at Binance is unprotected");
    }

    @Test
    void shouldReportABotThatNeverComesOnline() {
        for (final DeploymentAction action :
                List.of(DeploymentAction.PUSH, DeploymentAction.START, DeploymentAction.STOP)) {
            log.send(
                    OPERATOR,
                    log.begin(new BotDeploymentChangedEncoder())
                            .action(action)
                            .bot("dips")
                            .runner("one")
                            .digest("a".repeat(64)));
            pass(40);
        }
        assertThat(lines(notifications(Topic.BOT_DOWN)))
                .containsExactly(
                        "71 FIRING CRITICAL Bot dips is not running", "111 RESOLVED CRITICAL Bot dips is not running");
    }

    @Test
    void shouldNameThePositionsThatAKillOrAnOutageLeavesUnprotected() {
        buyWithDailyLossLimit(10);
        setState(Scope.TOTAL, TradingState.HALTED);
        final AlertMonitor monitor = new AlertMonitor(Thresholds.DEFAULT, FROM_BEGINNING, Set::of, (_, _) -> {});
        log.replay(monitor, StreamStart.BEGINNING, 0);

        assertThat(monitor.openPositions()).endsWith("0.01000 on BTC/USDT at Binance (unassigned), unprotected.");
        assertThat(notifications(Topic.HALT).getFirst().text())
                .contains("stops are suspended." + monitor.openPositions());
    }

    @Test
    void shouldReportARejectedSignalOnce() {
        log.send(OPERATOR, log.begin(new SignalReceivedEncoder()).timeNs(ScriptedLog.START_NS));
        log.resend();

        assertThat(notifications(FROM_BEGINNING, Set.of()))
                .singleElement()
                .asString()
                .contains("signal was rejected", "BTC/USDT at Binance");
    }

    @Test
    void shouldWarnOfADelisting() {
        log.send(
                FEED,
                PlainInstrument.encode(log.begin(new InstrumentDefinedEncoder()), 0, "BTC", 1_000_000)
                        .expiryNs(ScriptedLog.START_NS + Duration.ofDays(3).toNanos()));
        pass(2);

        assertThat(notifications(FROM_BEGINNING, Set.of()))
                .map(Notification::title)
                .containsExactly("Trading in BTC/USDT at Binance ends at 2023-11-17T22:13:20Z");
    }
}

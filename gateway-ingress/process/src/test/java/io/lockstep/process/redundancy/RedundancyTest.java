package io.lockstep.process.redundancy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.redundancy.Redundancy.Problem;
import io.lockstep.process.redundancy.Redundancy.State;
import io.lockstep.process.status.ClockOffset;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusJson;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RedundancyTest {
    private static final String ACCOUNT = "{'accounts':[{'id':7,'venue':{'up':true}}]}";
    private static final String BOOK = "{'books':[{'instrument':4,'phase':'SYNCED'}]}";
    private static final String NOTIFIER = "{'connectors':[{'name':'notify','state':'STANDBY'}]}";

    private final Map<String, ProcessReport> cell = new TreeMap<>();
    private final Map<String, Map<String, String>> files = new TreeMap<>();

    RedundancyTest() {
        place(ProcessKind.MEMBER, "{}", "a", "b", "c");
        place(ProcessKind.GATEWAY, ACCOUNT, "a", "b");
        place(ProcessKind.FEED, BOOK, "b", "c");
        place(ProcessKind.RUNNER, "{}", "a", "c");
        place(ProcessKind.CONNECT, NOTIFIER, "a", "b");
        place(ProcessKind.VENUE, "{}", "c");
    }

    private void place(ProcessKind kind, String status, String... hosts) {
        cell.values().removeIf(each -> each.process().kind() == kind);
        for (int i = 0; i < hosts.length; i++) {
            final DeployedProcess process = new DeployedProcess(kind, i + 1, new HostPort(hosts[i], 1));
            cell.put(process.name(), new ProcessReport(process, true, null, Takeover.NO_FAULTS, null, null));
            set(process.name(), true, status);
        }
    }

    private void set(String name, boolean isReady, @Nullable String status) {
        cell.computeIfPresent(
                name,
                (_, old) -> new ProcessReport(
                        old.process(),
                        isReady,
                        status == null ? null : StatusJson.tree(status.replace("'", "\"")),
                        Takeover.NO_FAULTS,
                        null,
                        null));
    }

    private void report(String name, Takeover takeover, @Nullable ClockOffset clock) {
        cell.computeIfPresent(
                name, (_, old) -> new ProcessReport(old.process(), old.isReady(), old.status(), takeover, clock, null));
    }

    private void run(String name, String version, Map<String, String> settings, int minutes) {
        final ProcessInfo info = new ProcessInfo(
                version, null, "7-0", Duration.ofMinutes(minutes).toNanos() / 1_000, settings);
        cell.computeIfPresent(
                name, (_, old) -> new ProcessReport(old.process(), true, old.status(), old.takeover(), null, info));
    }

    private void missChecks(String member, Integer... counts) {
        report(member, new Takeover(List.of(), List.of(counts)), null);
    }

    private Redundancy expect(State state, String... problems) {
        final Redundancy found = new Assessment(
                        List.copyOf(cell.values()), process -> files.getOrDefault(process.host(), Map.of()))
                .result();
        assertThat(found.problems()).extracting(Problem::text).containsExactly(problems);
        assertThat(found.state()).isEqualTo(state);
        return found;
    }

    @Test
    void shouldReportEachFailedProcess() {
        assertThat(expect(State.REDUNDANT).text()).endsWith("needs the paper venue on c.");
        cell.remove("venue");
        Map.copyOf(cell).forEach((name, healthy) -> {
            final State state = name.startsWith("connect") ? State.DEGRADED : State.AT_RISK;
            set(name, false, null);
            expect(state, name + " on " + healthy.process().host() + " does not respond");
            set(name, false, "not JSON");
            expect(state, name + " on " + healthy.process().host() + " is not ready");
            cell.put(name, healthy);
        });
    }

    @Test
    void shouldFindAWrongClockWhateverTheClockOfTheObserver() {
        for (final long rightMs : new long[] {0, 10_000}) {
            List.copyOf(cell.keySet())
                    .forEach(name -> report(name, Takeover.NO_FAULTS, new ClockOffset(rightMs, rightMs)));
            report("member-1", Takeover.NO_FAULTS, new ClockOffset(rightMs - 2_900, rightMs)); // a slow response
            expect(State.REDUNDANT);

            report("member-1", Takeover.NO_FAULTS, new ClockOffset(rightMs, rightMs));
            report("member-3", Takeover.NO_FAULTS, new ClockOffset(rightMs - 10_005, rightMs - 10_000));
            report("connect-1", Takeover.NO_FAULTS, new ClockOffset(rightMs + 700, rightMs + 705));
            expect(
                    State.AT_RISK,
                    "member-3 on c has a clock that is 10000 ms behind the members' clocks",
                    "connect-1 on a has a clock that is 700 ms ahead of the members' clocks");
        }
    }

    @Test
    void shouldNotCountAProcessThatReportsAFault() {
        report("member-2", new Takeover(List.of(new Takeover.Fault("has a full disk", "Free it.")), List.of()), null);

        assertThat(expect(State.AT_RISK, "member-2 on b has a full disk")
                        .lines()
                        .getLast())
                .endsWith("Free it.");
    }

    @Test
    void shouldNameABrokenLinkFromEitherSideOfIt() {
        final String broken = "member-2 on b and member-3 on c cannot reach each other";
        missChecks("member-1", 0, 0, 0);
        missChecks("member-2", 0, 0, 2);
        expect(State.REDUNDANT);

        missChecks("member-2", 0, 0, 3);
        expect(State.AT_RISK, broken);

        List.of("member-3", "feed-2", "runner-2").forEach(name -> set(name, false, null));
        assertThat(expect(State.AT_RISK, broken).text()).endsWith("At risk: the cluster.");

        missChecks("member-1", 0, 0, 1);
        expect(State.AT_RISK, "No process on c responds: member-3, feed-2, runner-2");
    }

    @Test
    void shouldReportDifferentSettingsAtOnceOnlyIfTheFilesDiffer() {
        final String different = "gateway-1 on a and gateway-2 on b run with different settings in the section gateway";
        final Map<String, String> old = Map.of("gateway", "1", "deployment", "1");
        final Map<String, String> edited = Map.of("gateway", "2", "deployment", "1");
        files.putAll(Map.of("a", old, "b", edited));
        run("gateway-1", "1", old, 60);
        run("gateway-2", "1", Map.of("gateway", "1", "deployment", "2", "feed", "2"), 60);
        expect(State.REDUNDANT);

        run("gateway-2", "1", edited, 0);
        assertThat(expect(State.AT_RISK, different).text()).endsWith("At risk: orders.");

        files.put("a", edited);
        expect(State.REDUNDANT);

        run("gateway-2", "1", edited, 10);
        expect(State.DEGRADED, different);
    }

    @Test
    void shouldReportDifferentVersionsOnlyAfterTheRestartsHaveEnded() {
        run("member-1", "1", Map.of("node", "1"), 60);
        run("member-3", "2", Map.of("node", "2"), 30);
        run("feed-1", "2", Map.of(), 9);
        expect(State.REDUNDANT);

        run("feed-1", "2", Map.of(), 10);
        expect(State.DEGRADED, "member-1 on a and member-3 on c run different versions, 1 and 2");
    }

    @Test
    void shouldReportAKillFileThatOnlyTheStandbyHas() {
        final String killed = "{'accounts':[{'id':7,'epoch':0,'killFiles':['KILL'],'venue':{'up':true}}]}";
        set("gateway-2", true, killed);
        expect(State.AT_RISK, "gateway-2 on b has the kill file KILL, which would block its orders");

        set("gateway-1", true, killed.replace("'epoch':0", "'epoch':4"));
        expect(State.REDUNDANT);
    }

    @Test
    void shouldReportABotThatFailsOnOneRunner() {
        final String bot = "{'bots':[{'name':'keeper','state':'RUNNING'}]}";
        set("runner-1", true, bot);
        set("runner-2", true, bot);
        expect(State.REDUNDANT);

        set("runner-2", true, bot.replace("RUNNING", "BACKOFF"));
        expect(State.AT_RISK, "runner-2 on c cannot serve bot keeper");

        set("runner-1", true, bot.replace("RUNNING", "BACKOFF"));
        expect(State.REDUNDANT);
    }

    @Test
    void shouldReportALostMachineOnce() {
        List.of("member-3", "feed-2", "runner-2").forEach(name -> set(name, false, null));
        assertThat(expect(State.AT_RISK, "No process on c responds: member-3, feed-2, runner-2")
                        .text())
                .endsWith("the cluster, market data, bots.");
    }

    @Test
    void shouldCountMachinesAndNotProcesses() {
        place(ProcessKind.MEMBER, "{}", "a", "b", "c", "d", "e");
        set("member-5", false, null);
        expect(State.DEGRADED, "member-5 on e does not respond");
        place(ProcessKind.MEMBER, "{}", "a", "a", "b");
        place(ProcessKind.GATEWAY, ACCOUNT, "c", "c");
        expect(State.AT_RISK, "The loss of a stops the cluster", "The loss of c stops orders");
    }

    @Test
    void shouldTellAnUnfitStandbyFromAnOutageOfTheExchange() {
        set("gateway-2", true, ACCOUNT.replace("true", "false,'condition':'bad key'"));
        set("feed-1", true, "{'unserved':[{'instrument':4}]}");
        expect(
                State.AT_RISK,
                "gateway-2 on b cannot serve account 7 (bad key)",
                "feed-1 on b cannot serve instrument 4");
        set("gateway-1", true, ACCOUNT.replace("true", "false"));
        set("feed-2", true, BOOK.replace("SYNCED", "WAITING"));
        expect(State.REDUNDANT);
    }

    @Test
    void shouldNeedAStandbyForEachAccount() {
        set("gateway-2", true, ACCOUNT.replace('7', '8'));
        expect(State.AT_RISK, "The loss of a or b stops orders");
    }

    @Test
    void shouldWatchTheNotifierItself() {
        set("connect-2", false, NOTIFIER);
        expect(State.REDUNDANT);
        set("connect-2", true, NOTIFIER.replace("notify", "redis"));
        expect(State.DEGRADED, "The loss of a stops notifications");
        place(ProcessKind.CONNECT, "");
        expect(State.DEGRADED, "The cell has no notifier, so a failure sends no notification");
    }

    @Test
    void shouldReportFaultsOnOneMachine() {
        cell.clear();
        place(ProcessKind.MEMBER, "{}", "a", "a", "a");
        expect(State.SINGLE_MACHINE);
        set("member-2", false, null);
        assertThat(expect(State.SINGLE_MACHINE, "member-2 on a does not respond")
                        .problems())
                .allMatch(Problem::endangersTrading);
        place(ProcessKind.MEMBER, "{'damage':['Restore 0-0.rec.']}", "a");
        assertThat(expect(State.SINGLE_MACHINE, "member-1 on a has damaged files")
                        .lines()
                        .getLast())
                .endsWith("Restore 0-0.rec.");
    }
}

package io.lockstep.gatewayegress.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.Severity;
import io.lockstep.process.redundancy.Redundancy.Cause;
import io.lockstep.process.redundancy.Redundancy.Problem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RedundancyAlertsTest {
    private static final Problem MEMBER = fault("member-1");

    private RedundancyAlerts alerts = new RedundancyAlerts();
    private List<Alert> firing = List.of();
    private int seconds;

    private static Problem fault(String process) {
        return new Problem(process, Cause.FAULT, true, process + " is down", "Start it.");
    }

    private List<Severity> after(int duration, Problem... problems) {
        for (final int end = seconds + duration; seconds < end; seconds += 5) {
            alerts.update(Duration.ofSeconds(seconds), List.of(problems));
            firing = alerts.conditions(firing);
        }
        return firing.stream().map(Alert::severity).toList();
    }

    @Test
    void shouldWarnThenEscalateThenResolve() {
        assertThat(after(60, MEMBER)).isEmpty();
        assertThat(after(240, MEMBER)).containsExactly(Severity.WARNING);
        final String title = firing.getFirst().title();
        assertThat(after(5, MEMBER)).containsExactly(Severity.CRITICAL);
        assertThat(firing.getFirst().title()).as("only a new title fires again").isNotEqualTo(title);
        assertThat(after(20)).isEmpty();
    }

    @Test
    void shouldRaiseNoCriticalAlertInASlowRollingUpgrade() {
        for (final String process : List.of("member-0", "member-1", "member-2", "gateway-1", "feed-1")) {
            assertThat(after(295, fault(process))).containsExactly(Severity.WARNING);
        }
    }

    @Test
    void shouldReportACrashLoop() {
        for (int i = 0; i < 20; i++) {
            after(10, MEMBER);
            after(10);
        }
        assertThat(after(0)).containsExactly(Severity.CRITICAL);
    }

    @Test
    void shouldNotResolveAMachineWhileOneOfItsProcessesIsFaulty() {
        after(100, fault("machine b"));

        after(30, new Problem("member-1", Cause.FAULT, true, "member-1 on b does not respond", "Start it."));
        assertThat(firing).extracting(Alert::subject).containsExactly("machine b");
        assertThat(after(30, new Problem("member-2", Cause.FAULT, true, "member-2 on c is not ready", "")))
                .isEmpty();
    }

    @Test
    void shouldKeepAnAlertThroughATakeover() {
        after(400, MEMBER);
        final List<Alert> before = firing;
        alerts = new RedundancyAlerts();
        seconds = 0;
        assertThat(alerts.conditions(firing)).isEqualTo(before);
        after(100, MEMBER);
        assertThat(firing).isEqualTo(before);
        assertThat(after(20)).isEmpty();
    }

    @Test
    void shouldEscalateOnlyFaultsThatEndangerTrading() {
        assertThat(after(
                        1_000,
                        new Problem("orders", Cause.LAYOUT, true, "", ""),
                        new Problem("connect-2", Cause.FAULT, false, "", ""),
                        new Problem("notifier", Cause.NO_NOTIFIER, false, "", "")))
                .containsExactly(Severity.WARNING, Severity.WARNING);
    }
}

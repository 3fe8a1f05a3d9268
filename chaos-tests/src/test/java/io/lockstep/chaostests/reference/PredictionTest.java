package io.lockstep.chaostests.reference;

import static io.lockstep.chaostests.reference.PredictedCell.MACHINES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.services.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the sentence "Trading survives the loss of any one machine" as a prediction, for each dormant fault and each lost machine. All pairs
 * use one cell. The regular expressions {@code -Dfault} and {@code -Dmachine} select pairs.
 */
@Tag("slow")
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class PredictionTest {
    private static final String SURVIVES = "Trading survives the loss of any one machine";
    private static final Pattern COMMAND = Pattern.compile("lockstep (process (re)?start [a-z]+-[0-9])");

    private PredictedCell cell;

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        assumeTrue(
                RentedMachines.areAvailable() && PredictedCell.libfaketime().isPresent(),
                "needs what LostMachinesTest needs, and libfaketime or its path in LIBFAKETIME");
        cell = new PredictedCell(directory);
        cell.start();
    }

    @AfterAll
    void stop() throws IOException {
        if (cell != null) {
            cell.close();
        }
    }

    static Stream<Arguments> pairs() {
        return Stream.of(DormantFault.values())
                .filter(fault -> fault.name().matches(System.getProperty("fault", ".*")))
                .flatMap(fault -> MACHINES.stream()
                        .filter(lost -> lost.toString().matches(System.getProperty("machine", ".")))
                        .map(lost -> Arguments.of(fault, lost)));
    }

    @ParameterizedTest(name = "{0}, machine {1} is lost")
    @MethodSource("pairs")
    void shouldSendADueStopWheneverStatusSaysThatTradingSurvives(DormantFault fault, int lost) throws Exception {
        final int standby = fault.standbyFor(lost);
        cell.log(fault + " on machine " + standby + ", before the loss of machine " + lost);
        cell.makeLeader(lost);
        cell.log("machine " + lost + " leads");
        cell.run(standby, lost, fault.plant);
        cell.log("the fault is planted");
        if (fault == DormantFault.LATE_CLOCK) {
            cell.restartWithOwnClock(standby);
        }

        final List<String> reports = fault.reports.stream()
                .map(each -> each.replace("HOST", Pattern.quote(cell.address(standby))))
                .toList();
        final List<String> status = new ArrayList<>();
        final boolean isNamed = awaitOnEveryMachine(reports, status);
        cell.log(String.join("\n  ", status));
        final boolean survives = status.getFirst().startsWith(SURVIVES);
        if (!survives) {
            applyRemedy(fault, standby, lost, status);
        }
        final Throwable harm = catchThrowable(() -> loseMachine(lost));
        cell.log(harm == null ? "the prediction was right" : "the prediction was wrong: " + harm);
        if (survives) {
            applyRemedy(fault, standby, lost, status);
        }

        assertThat(harm)
                .as("the loss of a machine, after the status %s", status)
                .isNull();
        assertThat(isNamed)
                .as("every machine reports %s, instead of %s", reports, status)
                .isTrue();
    }

    /**
     * Whether all machines report these lines, with the same verdict.
     *
     * @param status receives the last report
     */
    private boolean awaitOnEveryMachine(List<String> reports, List<String> status) throws Exception {
        final Map<Integer, String> verdicts = new HashMap<>();
        try {
            Await.until("the report", Duration.ofSeconds(2), () -> {
                if (verdicts.size() == MACHINES.size()) {
                    verdicts.clear(); // they differed
                }
                for (final int machine : MACHINES) {
                    if (!verdicts.containsKey(machine)) {
                        status.clear();
                        status.addAll(cell.redundancy(machine));
                        if (!containsAll(status, reports)) {
                            return false;
                        }
                        verdicts.put(machine, status.getFirst());
                    }
                }
                return Set.copyOf(verdicts.values()).size() == 1;
            });
            return true;
        } catch (TimeoutException _) {
            cell.log("not every machine reports the fault, but only " + verdicts);
            return false;
        }
    }

    private static boolean containsAll(List<String> lines, List<String> patterns) {
        return patterns.stream()
                .allMatch(each -> lines.stream().anyMatch(Pattern.compile(each).asPredicate()));
    }

    /** Removes the cause, runs the commands that {@code status} has printed, and waits until it reports no problem. */
    private void applyRemedy(DormantFault fault, int standby, int lost, List<String> status) throws Exception {
        cell.run(standby, lost, fault.remedy);
        for (final String command : status.stream()
                .filter(line -> line.contains(" on " + cell.address(standby) + " "))
                .flatMap(line -> COMMAND.matcher(line).results())
                .map(match -> match.group())
                .toList()) {
            cell.run(standby, lost, command);
        }
        cell.awaitNoProblem(lost);
    }

    /** The bot's next entry shows that a runner has survived too. */
    private void loseMachine(int lost) throws Exception {
        cell.awaitPosition();
        final long stops = cell.stopOrders();
        cell.setLost(lost, true);
        try {
            cell.movePrice("0.946"); // between the stop and its backstop
            Await.until(
                    "the due stop at the venue",
                    Duration.ofMillis(250),
                    () -> cell.stopOrders() > stops && cell.isFlat());
            cell.log("the stop has closed the position");
            cell.movePrice("1");
            cell.awaitPosition();
        } finally {
            cell.movePrice("1");
            cell.setLost(lost, false);
        }
    }
}

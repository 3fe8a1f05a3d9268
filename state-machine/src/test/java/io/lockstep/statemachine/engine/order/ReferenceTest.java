package io.lockstep.statemachine.engine.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.LimitNames;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.risk.Check;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * {@code ops/docs/reference/reference.md} is written from the engine's own tables, so that it cannot be wrong. Run with
 * {@code -Drewrite=true} to accept a change, and read the difference.
 */
final class ReferenceTest {
    private static final Path REFERENCE = Path.of("../ops/docs/reference/reference.md");
    private static final List<OrderState> OF_ATTEMPTS = Arrays.stream(OrderState.values())
            .filter(state -> state != OrderState.WAITING)
            .toList();

    private final StringBuilder text = new StringBuilder();

    @Test
    void shouldBeWhatTheEngineDoes() throws IOException {
        text.append(
                "# Reference\n\nThis page is generated from the engine's own tables by `ReferenceTest`. Do not edit it.\n");
        lifeOfAnAttempt();
        requests();
        reasons();
        chartOfAccounts();
        riskLimits();
        capacities();
        behaviours();
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(REFERENCE, text);
        }
        assertThat(text.toString()).isEqualTo(Files.readString(REFERENCE));
    }

    private void lifeOfAnAttempt() {
        text.append("\n## States of an attempt\n\n");
        text.append(
                "The state after each kind of report. `=`: no change. `-`: impossible; reported as an anomaly, no change.\n");
        text.append(
                "An order has the state of its latest attempt, or `WAITING` while nothing of it is at the venue.\n\n| from |");
        for (ExecutionKind event : ExecutionKind.values()) {
            text.append(event == ExecutionKind.FILL ? " FILL, part | FILL, rest |" : " " + event + " |");
        }
        text.append("\n|---|");
        text.append("---|".repeat(ExecutionKind.values().length + 1)).append('\n');
        for (OrderState from : OF_ATTEMPTS) {
            text.append("| ").append(from).append(" |");
            for (ExecutionKind event : ExecutionKind.values()) {
                cell(from, OrderState.next(from, event, 5, event == ExecutionKind.FILL ? 5 : 0));
                if (event == ExecutionKind.FILL) {
                    cell(from, OrderState.next(from, event, 0, 5));
                }
            }
            text.append('\n');
        }
        text.append("\nReasons:\n\n");
        final Map<String, StringJoiner> transitions = new LinkedHashMap<>();
        for (OrderState from : OF_ATTEMPTS) {
            for (ExecutionKind event : ExecutionKind.values()) {
                transitions
                        .computeIfAbsent(OrderState.remark(from, event), _ -> new StringJoiner("; "))
                        .add(from + ", " + event);
            }
        }
        transitions.remove("");
        transitions.forEach((remark, cases) -> text.append("* " + cases + ": " + remark + ".\n"));
    }

    private void cell(OrderState from, @Nullable OrderState next) {
        text.append(next == null ? " - |" : next == from ? " = |" : " " + next + " |");
    }

    private void requests() {
        text.append("""

                ## States of a request

                The state of the request to place an attempt, and of the one to cancel it, after each kind of report.

                """);
        text.append("| request | from |");
        for (ExecutionKind event : ExecutionKind.values()) {
            text.append(' ').append(event).append(" |");
        }
        text.append("\n|---|---|")
                .append("---|".repeat(ExecutionKind.values().length))
                .append('\n');
        for (RequestState from : List.of(RequestState.PENDING, RequestState.IN_DOUBT)) {
            text.append("| place | ").append(from).append(" |");
            for (ExecutionKind event : ExecutionKind.values()) {
                text.append(' ').append(RequestState.nextOfPlace(from, event)).append(" |");
            }
            text.append('\n');
        }
        text.append("| cancel | PENDING |");
        for (ExecutionKind event : ExecutionKind.values()) {
            final OrderState next = OrderState.next(OrderState.WORKING, event, 5, 5);
            final boolean ends = next != null && next.isFinal();
            text.append(' ')
                    .append(RequestState.nextOfCancel(RequestState.PENDING, event, ends))
                    .append(" |");
        }
        text.append('\n');
    }

    private void reasons() {
        text.append("\n## Reasons for refusals\n\n| number | reason | meaning |\n|---|---|---|\n");
        for (RejectReason reason : RejectReason.values()) {
            row(Integer.toString(reason.ordinal()), reason.name(), reason.meaning());
        }
    }

    private void chartOfAccounts() {
        text.append("\n## Ledger accounts\n\nA positive amount is a debit.\n\n");
        text.append("| kind | one for each | meaning |\n|---|---|---|\n");
        for (LedgerKind kind : LedgerKind.values()) {
            row(
                    kind.name(),
                    kind.owner() == LedgerKind.Owner.ACCOUNT ? "account and asset" : "shard and asset",
                    kind.meaning());
        }
    }

    private void riskLimits() {
        text.append("""

                ## Risk limits

                `lockstep command limit` takes a limit's name or its constant. The API, logs and metrics use the constant.
                The end of a constant is its unit: `UNITS` are amounts such as 500 or 0.5, in the
                reporting asset (without one, in each settlement asset by itself). All others are whole numbers: `PPM` are parts
                per million, `NS` nanoseconds. The first eight belong to a shard and are set together by `cell.conf`;
                `ORDERS_PER_WINDOW` and `WINDOW_NS` can also be set for everything, an account or a strategy.
                On one shard, `max-exposure` is called `max-position-notional`.

                """);
        text.append("| limit | constant | meaning |\n|---|---|---|\n");
        for (RiskLimit limit : RiskLimit.values()) {
            row(LimitNames.of(limit.name(), false), limit.name(), limit.meaning());
        }
        text.append("""

                ## Risk checks

                What an order must fulfil. `archive log --why` shows for each the value that it found and the one that is
                allowed; of yes-or-no checks 1 is yes.

                """);
        text.append("| check | what must hold |\n|---|---|\n");
        for (Check check : Check.values()) {
            row(check.name(), check.meaning());
        }
    }

    private void behaviours() {
        text.append("""

                ## Behaviour levels

                What the engine decides differently since which level. A new cell begins at level\s""")
                .append(Levels.NEWEST)
                .append(", an older one\nstays at its own until `lockstep command upgrade`.\n\n");
        text.append("| level | since then | why |\n|---|---|---|\n");
        for (Behaviour behaviour : Behaviour.values()) {
            row(Integer.toString(behaviour.level()), behaviour.what(), behaviour.why());
        }
    }

    private void capacities() {
        text.append(
                "\n## Capacities\n\nHow many of something fit. They can be raised through the log, never lowered.\n\n");
        text.append("| capacity | default | most | meaning |\n|---|---|---|---|\n");
        for (Limit limit : Limit.values()) {
            row(limit.name(), Long.toString(limit.standard()), Long.toString(limit.ceiling()), limit.meaning());
        }
    }

    private void row(String... cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }
}

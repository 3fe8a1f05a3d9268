package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.LimitNames;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.MarketOrigin;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.Scope;
import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingState;
import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.SetTradingState;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.gatewayingress.command.RiskStatus.Change;
import io.lockstep.gatewayingress.command.RiskStatus.ScopeStatus;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.headline.HaltCauses;
import io.lockstep.statemachine.wire.TermsText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reports halts, limits and pending approvals for {@code show}, {@code resume} and {@code approve}. */
final class RiskReport {
    private static final int OPERATORS = 65_535;
    private static final String COMMAND = "lockstep command ";
    private static final String RESUME = "lockstep resume";

    private final Directory directory;
    private final RiskStatus status;

    RiskReport(Directory directory, RiskStatus status) {
        this.directory = directory;
        this.status = status;
    }

    /** Queries the cell and formats its response. A failure becomes a note, because the command before it has succeeded. */
    static String query(Commands commands, Function<RiskReport, String> format) {
        try {
            return commands.query(cell -> format.apply(new RiskReport(cell.directory(), cell.riskStatus())));
        } catch (IOException e) {
            return "\ncannot list halts, limits and pending approvals: " + e.getMessage();
        }
    }

    /** Halts entries, and reports the positions that stay open and the restrictions that are now in force. */
    static String halt(Commands commands, HaltEntries halt) throws IOException {
        final Target target = commands.target(halt);
        final String summary = commands.haltEntries(halt);
        PositionReport.warnOfUnprotected(commands, halt);
        return summary
                + PositionReport.open(commands, target)
                + query(commands, report -> section("halts", report.halts(RiskReport::plainCause)));
    }

    /** Requests that a scope resumes, and reports what remains restricted, also while the request awaits approval. */
    static String resume(Commands commands, SetTradingState resume) throws IOException {
        final Target target = commands.target(resume);
        try {
            commands.execute(resume);
        } catch (RejectedCommandException e) {
            throw e.reason() == RejectReason.SECOND_PERSON
                    ? new IOException(
                            e.getMessage()
                                    + query(commands, RiskReport::remaining)
                                    + PositionReport.unprotected(commands, target),
                            e)
                    : e;
        }
        final String remaining = query(commands, RiskReport::remaining);
        return target.name()
                + (remaining.isEmpty() ? ": trading is ACTIVE" : ": this scope itself is not halted" + remaining)
                + PositionReport.unprotected(commands, target);
    }

    /** All three lists, to append to other output. */
    String all() {
        return section("halts", halts(cause -> ", cause " + cause))
                + section("limits", limits())
                + section("pending approvals", changes());
    }

    /** What is still restricted, to append to other output; empty if nothing is. */
    String remaining() {
        final List<String> halts = halts(RiskReport::plainCause);
        return halts.isEmpty() ? "" : "\ntrading is still restricted:" + indented(halts);
    }

    private static String section(String title, List<String> lines) {
        return "\n\n" + title + ":" + (lines.isEmpty() ? " none" : indented(lines));
    }

    private static String indented(List<String> lines) {
        return "\n  " + String.join("\n  ", lines);
    }

    private static String plainCause(String constant) {
        return HaltCauses.in(" (" + constant + ")");
    }

    /** @param cause formats a cause's constant, which {@code show} prints as scripts and metrics know it */
    private List<String> halts(UnaryOperator<String> cause) {
        final List<String> lines = new ArrayList<>();
        if (status.isDiskSpaceLow()) {
            lines.add("everything: REDUCING" + cause.apply("LOW_DISK_SPACE"));
            lines.add("  to resume: free disk space on the members");
        }
        for (ScopeStatus scope : status.scopes()) {
            if (scope.nonLiveOrigin() != MarketOrigin.NULL_VAL) {
                lines.add(name(scope.kind(), scope.id()) + ": REDUCING" + cause.apply("PRICES_NOT_LIVE") + ", origin "
                        + scope.nonLiveOrigin());
                lines.add(
                        "  to resume: stop all feeds of the instrument, then start only those whose source is the exchange");
            }
        }
        for (ScopeStatus scope : status.restricted()) {
            lines.add(name(scope.kind(), scope.id()) + ": " + scope.state()
                    + cause.apply(
                            scope.cause() == StateCause.NULL_VAL
                                    ? "UNKNOWN"
                                    : scope.cause().name()));
            if (scope.kind() == Scope.TOTAL) {
                status.recoveries().forEach(recovery -> lines.add(describe(recovery)));
            }
            lines.add("  to resume: " + remedy(scope.cause()) + resumeCommand(scope));
        }
        return lines;
    }

    private static String describe(RiskStatus.Recovery recovery) {
        return "  account " + recovery.accountId() + " since the halt: " + recovery.fills() + " fills booked, "
                + recovery.unknownOpenOrders() + " unknown open orders reported, holdings "
                + (recovery.isCompared() ? "compared with the venue" : "NOT YET compared with the venue");
    }

    /** What must happen first, or the engine halts the scope again. */
    private static String remedy(StateCause cause) {
        return switch (cause) {
            case DIFFERENCE -> "resolve the ledger difference (ops/runbooks/ledger-difference.md), then ";
            case DAILY_LOSS -> "raise DAILY_LOSS_UNITS or wait until midnight UTC, then ";
            case DRAWDOWN -> "raise DRAWDOWN_UNITS, then ";
            case LOG_LOSS, SEND_JOURNAL_LOSS ->
                "review the recovery (ops/docs/operations/backup.md#resume-trading), then ";
            case BACKSTOP_MISSING ->
                "find the venue's reason in the gateway's log (ops/docs/trading/backstops.md), then ";
            case PASS_LIMIT -> "check the stops and report the defect (ops/runbooks/no-orders.md), then ";
            case GATE_CLOSED -> "read the gateway's log and restart it, then ";
            default -> "";
        };
    }

    private String resumeCommand(ScopeStatus scope) {
        for (Change change : status.changes()) {
            if (change.state() == TradingState.ACTIVE
                    && change.scope() == scope.kind()
                    && change.scopeId() == scope.id()) {
                return approval(change);
            }
        }
        final Directory.Shard shard = scope.kind() == Scope.SHARD ? directory.findShard(scope.id()) : null;
        if (shard != null
                && (scope.cause() == StateCause.DIFFERENCE || scope.cause() == StateCause.GATE_CLOSED)
                && directory.level() >= Behaviour.VENUE_EVENTS.level()) {
            return RESUME + " --account " + shard.accountId();
        }
        final Directory.Strategy strategy = directory.findStrategy(scope.id());
        return switch (scope.kind()) {
            case ACCOUNT -> RESUME + " --account " + scope.id();
            case SHARD -> RESUME + " --shard " + (shard == null ? scope.id() : directory.typedName(shard));
            case STRATEGY -> RESUME + " --strategy " + (strategy == null ? scope.id() : strategy.name());
            default -> RESUME;
        };
    }

    private String approval(Change change) {
        return status.hasSingleOperator() ? COMMAND + "approve " + change.id() : Commands.approvalCommand(change.id());
    }

    private List<String> limits() {
        final List<String> lines = new ArrayList<>();
        for (ScopeStatus scope : status.scopes()) {
            if (!scope.limits().isEmpty()) {
                lines.add(name(scope.kind(), scope.id()));
                scope.limits()
                        .forEach((limit, value) -> lines.add(String.format(
                                "  %-26s %s",
                                LimitNames.of(limit.name(), scope.kind() == Scope.SHARD),
                                value(limit, value, scope.kind(), scope.id()))));
            }
        }
        return lines;
    }

    private List<String> changes() {
        final List<String> lines = new ArrayList<>();
        for (Change change : status.changes()) {
            lines.add("change " + change.id() + ", requested by " + change.person() + ": "
                    + name(change.scope(), change.scopeId()) + ": " + describe(change));
            lines.add("  to approve: " + approval(change));
        }
        return lines;
    }

    private String describe(Change change) {
        if (change.state() != TradingState.NULL_VAL) {
            return "trading becomes " + change.state();
        }
        if (change.terms() != null) {
            return TermsText.of(change.terms(), _ -> change.asset());
        }
        if (change.limits().isEmpty()) {
            return change.kind() + " " + Unit.money(change.asset()).format(change.amountUnits());
        }
        return change.limits().entrySet().stream()
                .map(limit -> limit.getKey() + " becomes "
                        + value(limit.getKey(), limit.getValue(), change.scope(), change.scopeId()))
                .collect(Collectors.joining(", "));
    }

    private String value(RiskLimit limit, long value, Scope kind, int id) {
        final Directory.Shard shard = kind == Scope.SHARD ? directory.findShard(id) : null;
        if (value < 0) {
            return "none";
        } else if (value == io.lockstep.statemachine.engine.risk.RiskLimit.MOST) {
            return SetShardLimits.UNLIMITED;
        }
        if (shard != null && limit.name().endsWith("_LOTS")) {
            return QuantityUnit.ofLabel(shard.quantities().symbol())
                    .limitText(shard.quantities().number(value));
        }
        return (shard == null ? Unit.of(limit.name()) : Unit.of(limit.name(), shard.quantities(), "")).format(value);
    }

    private String name(Scope kind, int id) {
        final Directory.Shard shard = directory.findShard(id);
        final Directory.Strategy strategy = directory.findStrategy(id);
        return switch (kind) {
            case ACCOUNT -> "account " + id;
            case SHARD -> shard == null ? "shard " + id : shard.name();
            case STRATEGY ->
                id == OPERATORS ? "operators' orders" : "strategy " + (strategy == null ? id : strategy.name());
            default -> "everything";
        };
    }
}

package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.commands.CancelAll;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.DecideChange;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.RaiseLevel;
import io.lockstep.commands.RequestCheckpoint;
import io.lockstep.commands.Retire;
import io.lockstep.commands.ScopedCommand;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.SetTradingState;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.input.LogInput;
import io.lockstep.commands.session.HaltSteps;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.commands.validation.ValidCommand;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands through an operator's session: validates each against the cell, sends it, and waits for the outcome. Methods
 * return a confirmation for the user. An invalid or rejected command is an {@link IOException} whose message explains it.
 */
public final class Commands {
    /** Those of the command line and cell.conf. */
    static final Conventions CONVENTIONS = new Conventions(
            Unit.NANOSECONDS,
            Unit.SECONDS,
            Map.ofEntries(
                    Map.entry("account", "--account"),
                    Map.entry("amount", "AMOUNT"),
                    Map.entry("bracketStop", "--bracket-stop"),
                    Map.entry("bracketTakeProfit", "--bracket-take-profit"),
                    Map.entry("displayQuantity", "--show"),
                    Map.entry("expiresAfter", "--for-seconds"),
                    Map.entry("from", "--from"),
                    Map.entry("ocoStop", "--oco-stop"),
                    Map.entry("otoPrice", "--oto-price"),
                    Map.entry("otoStop", "--oto-stop"),
                    Map.entry("positionSide", "the position side"),
                    Map.entry("price", "--price"),
                    Map.entry("quantity", "the quantity"),
                    Map.entry("reason", "--reason"),
                    Map.entry("retries", "--retries"),
                    Map.entry("stop", "--stop"),
                    Map.entry("takeProfit", "--take-profit"),
                    Map.entry("timeInForce", "--ioc or --fok"),
                    Map.entry("to", "--to"),
                    Map.entry("trailingDistance", "--trail-ppm"),
                    Map.entry("trigger", "--trigger"),
                    Map.entry("twapDuration", "--twap-seconds"),
                    Map.entry("twapSlices", "--slices"),
                    Map.entry("type", "--type")));

    /** How long a member may take to report a checkpoint. */
    private static final long REPORTS_NS = TimeUnit.SECONDS.toNanos(3);

    private final Desk desk;
    private final Confirmation confirmation;
    private final long timeoutNs;
    private final ClusterQueries queries;
    private final CommandValidator validator;
    private final List<String> warnings = new ArrayList<>();
    private List<DisplayNames.Market> plannedMarkets = List.of();

    /** @param timeoutNs for a complete response to a query */
    public Commands(Desk desk, long timeoutNs) {
        this(desk, timeoutNs, Confirmation.unavailable());
    }

    /** @param confirmation replaces the second person in single-operator mode */
    public Commands(Desk desk, long timeoutNs, Confirmation confirmation) {
        this(desk, timeoutNs, confirmation, false);
    }

    Commands(Desk desk, long timeoutNs, Confirmation confirmation, boolean isStrict) {
        this.confirmation = confirmation;
        this.desk = desk;
        this.timeoutNs = timeoutNs;
        queries = new ClusterQueries(desk, timeoutNs);
        validator = new CommandValidator(queries, CONVENTIONS.strict(isStrict), ProcessClock::epochNs);
    }

    public Desk desk() {
        return desk;
    }

    CommandValidator validator() {
        return validator;
    }

    long timeoutNs() {
        return timeoutNs;
    }

    /** Warnings about the values of the commands so far. */
    List<String> warnings() {
        return warnings;
    }

    /** The names of the markets that the commands so far have met. It sends no query, so it also works after a failure. */
    DisplayNames names() {
        return DisplayNames.of(Stream.concat(
                        queries.markets().stream(),
                        plannedMarkets.stream()
                                .filter(planned -> queries.markets().stream()
                                        .noneMatch(known -> known.shardId() == planned.shardId())))
                .toList());
    }

    /** Lets {@link #names} cover the markets that {@code apply} is about to add. */
    void plan(List<DisplayNames.Market> markets) {
        plannedMarkets = markets;
    }

    /** Queries the cell. */
    <T> T query(Function<ClusterQueries, T> query) throws IOException {
        queries.forgetRiskStatus();
        try {
            return query.apply(queries);
        } catch (InvalidCommandException e) {
            throw new IOException(e.explanation(), e);
        } catch (UncheckedIOException e) {
            throw new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e);
        }
    }

    public Directory directory() throws IOException {
        return query(ClusterQueries::directory);
    }

    /** Empty if the cell is too old to report it. */
    public Optional<CellQueries.ShardStatus> status(Directory.Shard shard) throws IOException {
        return query(cell -> cell.status(shard));
    }

    Target target(ScopedCommand command) throws IOException {
        return query(_ -> validator.target(command));
    }

    public String execute(OperatorCommand command) throws IOException {
        final ValidCommand valid = query(_ -> validator.validate(command));
        warnings.addAll(valid.warnings());
        if (command instanceof DefineShard
                || command instanceof DefineStrategy
                || command instanceof Retire
                || command instanceof RaiseLevel) {
            queries.forgetDirectory();
        }

        final List<String> orders = new ArrayList<>();
        for (final LogInput input : valid.inputs()) {
            final MessageEncoderFlyweight message = input.encode(desk);
            final RejectReason reason =
                    RejectReason.valueOf(desk.carryOut(message).name());
            if (reason != RejectReason.NONE && !(reason == RejectReason.SECOND_PERSON && confirm(valid))) {
                throw new RejectedCommandException(
                        reason,
                        valid.subject(),
                        rejection(valid, reason) + (orders.isEmpty() ? "" : " " + valid.partial(orders.size())));
            }
            if (message instanceof SubmitOrdersEncoder) {
                orders.add(Objects.toString(desk.latestOrder(), "(ID unknown)"));
            }
        }
        return !orders.isEmpty()
                ? (orders.size() == 1 ? "order " : "orders ") + String.join(", ", orders) + " submitted: "
                        + valid.summary()
                : valid.summary();
    }

    /** Unlike {@link #execute}, this also halts an older cell, and never confirms a change. */
    String haltEntries(HaltEntries halt) throws IOException {
        final HaltSteps steps = new HaltSteps(halt, directory().level());
        final ValidCommand first = query(_ -> validator.validate(steps.first()));
        final RejectReason reason =
                RejectReason.valueOf(desk.carryOut(first.input().encode(desk)).name());
        if (reason != RejectReason.NONE && reason != RejectReason.SECOND_PERSON) {
            throw new RejectedCommandException(reason, first.subject(), rejection(first, reason));
        }
        String summary = first.summary();
        for (final OperatorCommand step : steps.remaining(reason == RejectReason.NONE ? null : desk.pendingChange())) {
            summary = execute(step);
        }
        return summary;
    }

    boolean hasSingleOperator() throws IOException {
        return query(cell -> cell.hasDirectory()
                && cell.directory().level() >= Behaviour.SOLO_OPERATION.level()
                && cell.riskStatus().hasSingleOperator());
    }

    Confirmation.Answer ask(String question) {
        return confirmation.ask(question, desk);
    }

    /** Returns false if the change that the command has just requested stays pending. */
    private boolean confirm(ValidCommand command) throws IOException {
        final long changeId = desk.pendingChange();
        final Confirmation.Answer answer = hasSingleOperator()
                ? ask("Confirm \"" + names().in(command.summary()) + "\"?")
                : Confirmation.Answer.UNAVAILABLE;
        if (answer == Confirmation.Answer.NO) {
            execute(new DecideChange(changeId, DecideChange.Decision.DROP));
            throw new IOException(command.subject() + " was not confirmed, and was dropped");
        } else if (answer == Confirmation.Answer.YES) {
            execute(new DecideChange(changeId, DecideChange.Decision.APPROVE));
        }
        return answer == Confirmation.Answer.YES;
    }

    /** Returns false if the command had no effect because its subject is not in a state that allows it. */
    boolean executeIfApplicable(OperatorCommand command) throws IOException {
        try {
            execute(command);
            return true;
        } catch (RejectedCommandException e) {
            if (e.reason() == RejectReason.WRONG_STATE) {
                return false;
            }
            throw e;
        }
    }

    private String rejection(ValidCommand command, RejectReason reason) throws IOException {
        if (reason == RejectReason.SECOND_PERSON) {
            return awaitsApproval(command.subject(), desk.pendingChange());
        }
        final String remedy = command.remedies().getOrDefault(reason, reason.remedy());
        return (command.subject() + " rejected: " + reason + " (" + reason.meaning() + "). " + remedy).strip();
    }

    String awaitsApproval(String subject, long changeId) throws IOException {
        if (hasSingleOperator()) {
            return subject + " waits for your confirmation as change " + changeId
                    + ". Confirm it with: lockstep command approve " + changeId + ". Next time, --yes does both";
        }
        return subject + " waits for a second person (four-eyes approval) as change " + changeId
                + ". That person approves it with: " + approvalCommand(changeId);
    }

    /** Settings precede the command's name, because the command does not know them as options. */
    static String approvalCommand(long changeId) {
        return "lockstep command --set principal=THEIR-NAME approve " + changeId;
    }

    /** Sets a strategy parameter. */
    public String set(String strategy, String parameter, String value) throws IOException {
        return execute(new SetParameter(strategy, parameter, value));
    }

    /** Starts, stops or exits a strategy. */
    public String tell(String strategy, io.lockstep.codecs.log.StrategyAction action) throws IOException {
        return execute(new ControlStrategy(strategy, StrategyAction.valueOf(action.name())));
    }

    /** Sets a limit of the whole cell. */
    public String limit(io.lockstep.codecs.log.RiskLimit limit, String value) throws IOException {
        return execute(new SetLimit(RiskLimit.valueOf(limit.name()), value, false, null, null, null));
    }

    /** Halts trading in the whole cell. */
    public void halt() throws IOException {
        execute(new HaltTrading(null, null, null, false));
    }

    /** Ends {@link #halt}, with the four-eyes approval of another operator. */
    public void resume(Commands approver) throws IOException {
        try {
            execute(new SetTradingState(TradingState.ACTIVE, null, null, null));
        } catch (RejectedCommandException e) {
            if (e.reason() != RejectReason.SECOND_PERSON) {
                throw e;
            }
            approver.execute(new DecideChange(desk.pendingChange(), DecideChange.Decision.APPROVE));
        }
    }

    /** Cancels every open order of the cell. */
    public String cancelAll() throws IOException {
        return execute(new CancelAll(null, null, null, false));
    }

    /** Makes every member report its state hash. */
    public String checkpoint() throws IOException {
        return execute(new RequestCheckpoint());
    }

    /**
     * Raises the behaviour level, after giving restarted members time to report the levels that they support.
     *
     * @param level null for the highest that every member supports
     */
    public String upgrade(@Nullable Integer level) throws IOException {
        final long deadlineNs = System.nanoTime() + REPORTS_NS;
        query(cell -> {
            while (cell.directory().knownLevel() == cell.directory().level() && System.nanoTime() < deadlineNs) {
                cell.awaitReports();
            }
            return cell.directory();
        });
        return execute(new RaiseLevel(level == null ? null : level.toString()));
    }
}

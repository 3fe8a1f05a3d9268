package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.codecs.log.BotDeploymentChangedEncoder;
import io.lockstep.codecs.log.DeploymentAction;
import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Numeric;
import io.lockstep.commands.validation.ValidCommand;
import io.lockstep.edge.bots.BotInfo;
import io.lockstep.edge.bots.BotLogLine;
import io.lockstep.edge.bots.BotPackage;
import io.lockstep.edge.bots.BotView;
import io.lockstep.edge.bots.ListedRunners;
import io.lockstep.edge.bots.RunnerInfo;
import io.lockstep.edge.bots.Runners;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.Envelope;
import io.lockstep.edge.model.Result;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Strategies;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.deployment.DeploymentDesk;
import io.lockstep.statemachine.engine.deployment.Deployments;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Routes that show supervised bots, and change their desired state in the log. */
final class BotRoutes {
    private static final int MAX_NAME_LENGTH = 32;
    private static final int USUAL_LINES = 100;

    record StartBot(
            @Doc("Default: its previous runner, or else the connected runner with the fewest bots") @Nullable
            String runner) {}

    record RollBackBot(
            @Doc("Default: the version before the current one") @Numeric @Nullable
            String version) {}

    private final Replica replica;
    private final Desk desk;
    private final CommandDesk commands;
    private final Runners runners;
    private final ListedRunners listed;

    BotRoutes(Replica replica, Desk desk, CommandDesk commands, Runners runners, ListedRunners listed) {
        this.replica = replica;
        this.desk = desk;
        this.commands = commands;
        this.runners = runners;
        this.listed = listed;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/bots", "List the supervised bots")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Envelope<List<BotInfo>>>() {}, _ -> bots()),
                Route.get("/v1/bots/{bot}/logs", "List a bot's latest log lines, oldest first")
                        .requires(Scope.READ)
                        .query(
                                QueryParameter.LIMIT,
                                new QueryParameter("after", long.class, "Only lines with a later timeMicros"))
                        .returns(new TypeReference<Result<List<BotLogLine>>>() {}, this::logs),
                command(
                        Route.post("/v1/bots/{bot}/versions", "Push a package as the bot's current version")
                                .body(Route.Zip.class),
                        Scope.PUSH,
                        this::push),
                command(
                        Route.post("/v1/bots/{bot}/start", "Start a bot, or move it to another runner")
                                .body(StartBot.class),
                        Scope.STRATEGIES,
                        this::start),
                command(
                        Route.post("/v1/bots/{bot}/stop", "Stop a bot and pause its strategy"),
                        Scope.STRATEGIES,
                        call -> change(
                                DeploymentAction.STOP, bot(call).name(), "", List.of(), UnaryOperator.identity())),
                command(
                        Route.post("/v1/bots/{bot}/rollback", "Select another version of a bot")
                                .body(RollBackBot.class),
                        Scope.STRATEGIES,
                        this::rollBack),
                command(
                        Route.delete("/v1/bots/{bot}", "Remove a stopped bot and its versions"),
                        Scope.PUSH,
                        this::remove));
    }

    private Envelope<List<BotInfo>> bots() {
        listed.refresh();
        return replica.ask(host -> Envelope.of(host, BotView.bots(host.state(), runners, listed)));
    }

    private Route command(Route.Builder route, Scope right, Function<Call, ValidCommand> validation) {
        return route.requires(right).command(call -> commands.execute(call, () -> validation.apply(call)));
    }

    private static ValidCommand change(
            DeploymentAction action,
            String bot,
            String value,
            List<String> warnings,
            UnaryOperator<BotDeploymentChangedEncoder> fields) {
        return new ValidCommand(
                List.of(writer -> fields.apply(writer.begin(new BotDeploymentChangedEncoder())
                        .action(action)
                        .bot(bot)
                        .runner("")
                        .digest("")
                        .botVersion(0))),
                "bot " + bot,
                "",
                value,
                warnings,
                Map.of(),
                action == DeploymentAction.STOP);
    }

    private BotInfo bot(Call call) {
        final List<BotInfo> bots = replica.ask(host -> BotView.bots(host.state(), runners, listed));
        return bots.stream()
                .filter(each -> each.name().equals(call.path("bot")))
                .findFirst()
                .orElseThrow(() -> new Problem(
                                ProblemType.NOT_FOUND, "there is no bot named \"" + call.path("bot") + '"')
                        .withRemedy(
                                bots.isEmpty()
                                        ? "Push it first with lockstep bot push."
                                        : "The bots are "
                                                + bots.stream()
                                                        .map(BotInfo::name)
                                                        .toList() + "."));
    }

    /** Validates the name of a bot or a runner. */
    static String name(String field, String name) {
        if (name.length() > MAX_NAME_LENGTH || !DeploymentDesk.isName(name)) {
            throw Problem.invalid(
                    field,
                    "must have up to " + MAX_NAME_LENGTH + " lowercase letters, digits and hyphens, but is \"" + name
                            + '"',
                    "Choose a name such as my-" + field + "-2.");
        }
        return name;
    }

    private Result<List<BotLogLine>> logs(Call call) {
        final String after = Objects.requireNonNullElse(call.parameter("after"), "0");
        if (!after.matches("[0-9]{1,18}")) {
            throw Problem.invalid(
                    "after", "must be a whole number, but is \"" + after + '"', "Use the timeMicros of a line.");
        }
        final BotInfo bot = bot(call);
        final int limit = call.limit(USUAL_LINES, BotLogLine.KEPT);
        try {
            return new Result<>(
                    DeployedBots.ALL_RUNNERS.equals(bot.runner())
                            ? listed.log(bot.name(), Long.parseLong(after), limit)
                            : runners.log(bot.name(), Long.parseLong(after), limit));
        } catch (IOException e) {
            throw conflict(
                    String.valueOf(e.getMessage()),
                    "Copy the bots' secrets to the edge's machine, or read the runner's own log.");
        }
    }

    /** The members store the package before the log refers to it. */
    private ValidCommand push(Call call) {
        final String name = name("bot", call.path("bot"));
        final byte[] zip = call.request().body();
        try {
            BotPackage.read(zip);
        } catch (IOException e) {
            throw Problem.invalid("package", "is invalid: " + e.getMessage(), "Build it with lockstep bot push.");
        }
        replica.awaitCurrent();
        replica.ask(host -> checkRoom(host.state(), name));
        final List<String> warnings;
        try {
            warnings = desk.storePackage(commands.principal(call.caller().person()), zip).stream()
                    .map(failure -> "Not stored by " + failure + ". Push again to store it there.")
                    .toList();
        } catch (IOException e) {
            throw new Problem(ProblemType.NOT_READY, String.valueOf(e.getMessage()))
                    .withRemedy("Nothing was changed. Push again.");
        }
        final String digest = MemberFiles.digest(zip);
        return change(DeploymentAction.PUSH, name, digest, warnings, message -> message.digest(digest));
    }

    private static String checkRoom(EngineState state, String name) {
        final StrategySlot namesake = Strategies.find(state, name);
        if (!state.levels().has(Behaviour.PORTFOLIOS)) {
            throw conflict(
                    "bots need behaviour level " + Behaviour.PORTFOLIOS.level() + ", but the cell is at level "
                            + state.levels().current(),
                    "Run lockstep command upgrade.");
        } else if (namesake != null && DeploymentDesk.strategyOf(state, name) == null) {
            throw conflict(
                    "\"" + name + "\" names a strategy of the kind " + namesake.kind(),
                    "Push the bot under another name.");
        } else if (state.deployments().size() == Deployments.CAPACITY
                && state.deployments().find(name) == null) {
            throw conflict("a cell can have " + Deployments.CAPACITY + " bots", "Remove one with lockstep bot remove.");
        }
        return name;
    }

    private ValidCommand start(Call call) {
        final String chosen = call.body(StartBot.class).runner();
        final BotInfo bot = bot(call);
        final List<RunnerInfo> connected = replica.ask(host -> BotView.runners(host.state(), runners));
        final String known = chosen == null ? bot.runner() : name("runner", chosen);
        final String runner = known != null
                ? known
                : connected.stream()
                        .min(Comparator.comparingInt(RunnerInfo::bots))
                        .orElseThrow(() -> conflict("no runner is connected", "Start one with lockstep bot runner."))
                        .name();
        final List<String> names = connected.stream().map(RunnerInfo::name).toList();
        final List<String> warnings = names.contains(runner) || runner.equals(DeployedBots.ALL_RUNNERS)
                ? List.of()
                : List.of("The runner " + runner + " is not connected; the bot starts when it is. Connected runners: "
                        + (names.isEmpty() ? "none" : String.join(", ", names)) + ".");
        return change(
                DeploymentAction.START, bot.name(), "runner " + runner, warnings, message -> message.runner(runner));
    }

    private ValidCommand rollBack(Call call) {
        final String chosen = call.body(RollBackBot.class).version();
        final BotInfo bot = bot(call);
        final List<Integer> kept =
                bot.versions().stream().map(BotInfo.Version::number).toList();
        final int version = kept.stream()
                .filter(each ->
                        chosen == null ? each < bot.version() : each.toString().equals(chosen))
                .findFirst()
                .orElseThrow(() -> conflict(
                        bot.name() + " has no version " + (chosen == null ? "before " + bot.version() : chosen),
                        "Choose one of " + kept + "."));
        return change(
                DeploymentAction.SELECT,
                bot.name(),
                "version " + version,
                List.of(),
                message -> message.botVersion(version));
    }

    private ValidCommand remove(Call call) {
        final BotInfo bot = bot(call);
        if (bot.isStarted()) {
            throw conflict(bot.name() + " is started, and only a stopped bot can be removed", "Stop it first.");
        }
        return change(DeploymentAction.REMOVE, bot.name(), "", List.of(), UnaryOperator.identity());
    }

    private static Problem conflict(String detail, String remedy) {
        return new Problem(ProblemType.CONFLICT, detail).withRemedy(remedy);
    }
}

package io.lockstep.cli;

import io.lockstep.codecs.Release;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The root command. A subcommand is loaded only when it runs, and parses its own arguments. */
@Command(
        name = "lockstep",
        mixinStandardHelpOptions = true,
        description = "A deterministic, replicated trading engine.",
        synopsisSubcommandLabel = "COMMAND [OPTIONS]",
        commandListHeading = "",
        footer = {
            "",
            "Run lockstep COMMAND --help for the options of a command,",
            "and lockstep help --all for all commands."
        })
public final class LockstepMain implements Runnable {
    private static final List<Map.Entry<String, List<String>>> EVERYDAY = List.of(
            Map.entry("Develop a strategy", List.of("demo", "data", "strategy", "backtest", "bot")),
            Map.entry(
                    "Run a cell",
                    List.of("init", "up", "down", "logs", "sign-in", "reset", "apply", "go-live", "status", "doctor")),
            Map.entry("Control trading", List.of("halt", "resume", "kill", "close", "command")),
            Map.entry("Review results", List.of("report")));

    /** For the verbs of other tools, where a similar spelling would suggest an unrelated command. */
    private static final Map<String, String> ADVICE = Map.of(
            "stop|exit|quit|shutdown",
                    "To stop the processes: lockstep down\nTo stop a strategy, and keep its positions: lockstep strategy stop NAME\nTo close its positions too: lockstep strategy exit NAME\nTo halt all entries: lockstep halt",
            "start|run|trade", "To start the processes: lockstep up\nTo start a strategy: lockstep strategy start NAME",
            "restart|reload",
                    "To apply an edit: lockstep apply\nTo restart the processes: lockstep down, then lockstep up",
            "pause", "To pause a strategy: lockstep strategy pause NAME\nTo halt all entries: lockstep halt",
            "login|signin|link|dashboard|open", "For a link to the dashboard: lockstep sign-in",
            "ps|ls", "To list the processes: lockstep status",
            "trades|positions|orders|balance",
                    "To list the open positions: lockstep status\nFor closed trades and balances: lockstep report\nFor a link to the dashboard: lockstep sign-in",
            "rm|clean", "To start a dry run over: lockstep reset");

    @Option(names = "--all", description = "List all commands.")
    private boolean listsAll;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private LockstepMain(boolean listsAll) {
        this.listsAll = listsAll;
    }

    public static void main(String[] args) throws Throwable {
        for (final Subcommand each : Subcommand.all()) {
            if (args.length > 0 && each.name().equals(args[0]) && each.mainClass() != null) {
                Programs.run(each.mainClass(), List.of(args).subList(1, args.length));
                return;
            }
        }
        final String home = System.getProperty("lockstep.home");
        System.exit((home == null ? commandLine() : commandLine(home)).execute(args));
    }

    /** Messages name the manual's pages relative to the installation, which a wheel hides in site-packages. */
    static CommandLine commandLine(String home) {
        final CommandLine root = commandLine();
        final String manual = "%nThe manual (ops/docs), ops/runbooks and ops/examples are in%n%s%n".formatted(home);
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> help.footer() + manual);
        return root;
    }

    /** The root with the names and summaries of its subcommands, none of which is loaded. */
    static CommandLine commandLine() {
        return root(LockstepMain::summary, new LockstepMain(false));
    }

    /** The whole command tree with all options, for completion and the reference. Commands that are not installed are summaries. */
    public static CommandLine tree() {
        return root(LockstepMain::load, new LockstepMain(true));
    }

    private static CommandLine root(Function<Subcommand, CommandLine> describe, LockstepMain main) {
        final CommandLine root = new CommandLine(main);
        Subcommand.all().forEach(each -> root.addSubcommand(each.name(), describe.apply(each)));
        root.getHelpSectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> main.listsAll ? commandList() : everydayList());
        root.getCommandSpec().version("Lockstep " + Release.BUILD);
        return root.setParameterExceptionHandler(LockstepMain::onWrongArgument);
    }

    private static CommandLine summary(Subcommand command) {
        final CommandSpec summary = CommandSpec.create().name(command.name());
        summary.usageMessage().description(command.summary());
        return new CommandLine(summary);
    }

    private static CommandLine load(Subcommand command) {
        if (command.mainClass() == null) {
            return summary(command);
        }
        try {
            final CommandLine loaded = new CommandLine(Class.forName(command.mainClass()));
            return loaded.setCommandName(command.name());
        } catch (ClassNotFoundException e) {
            return summary(command);
        }
    }

    private static String line(Subcommand command) {
        return "  %-17s%s%n".formatted(command.name(), command.summary());
    }

    private static String everydayList() {
        final StringBuilder list = new StringBuilder();
        for (final Map.Entry<String, List<String>> task : EVERYDAY) {
            list.append("%n%s:%n".formatted(task.getKey()));
            Subcommand.all().stream()
                    .filter(each -> task.getValue().contains(each.name()))
                    .forEach(each -> list.append(line(each)));
        }
        return list.toString();
    }

    private static String commandList() {
        final StringBuilder list = new StringBuilder();
        String group = "";
        for (final Subcommand each : Subcommand.all()) {
            if (!each.group().equals(group)) {
                group = each.group();
                list.append("%n%s:%n".formatted(group));
            }
            list.append(line(each));
        }
        return list.toString();
    }

    private static int onWrongArgument(ParameterException wrong, String[] args) {
        final CommandLine command = wrong.getCommandLine();
        command.getErr()
                .println("lockstep: "
                        + (wrong instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()
                                ? "there is no command "
                                        + unmatched.getUnmatched().getFirst()
                                : wrong.getMessage()));
        ADVICE.entrySet().stream()
                .filter(each -> args.length > 0 && args[0].matches(each.getKey()))
                .findFirst()
                .ifPresentOrElse(
                        each -> command.getErr().println(each.getValue()),
                        () -> UnmatchedArgumentException.printSuggestions(wrong, command.getErr()));
        command.getErr().println("Run lockstep --help for the list of commands.");
        return CommandLine.ExitCode.USAGE;
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }
}

package io.lockstep.cli;

import io.lockstep.codecs.Release;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ./lockstep completion}. */
@Command(
        name = "lockstep completion",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Prints a script that completes commands, options and their values in Bash and Zsh.",
        footer = {"", "To enable it in the current shell:", "  source <(lockstep completion)"})
public final class CompletionMain implements Runnable {
    public static void main(String[] args) {
        System.exit(new CommandLine(new CompletionMain()).execute(args));
    }

    static String script() {
        return AutoComplete.bash("lockstep", LockstepMain.tree());
    }

    @Override
    public void run() {
        System.out.print(script());
    }
}

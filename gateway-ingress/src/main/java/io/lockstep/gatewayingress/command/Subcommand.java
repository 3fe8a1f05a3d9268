package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Release;
import io.lockstep.commands.OperatorCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** A subcommand of {@code ./lockstep command}. */
@Command(mixinStandardHelpOptions = true, version = Release.NAME)
@SuppressWarnings("NullAway.Init")
abstract class Subcommand implements Callable<Integer> {
    @ParentCommand
    CommandMain parent;

    @Spec
    CommandSpec spec;

    /** A subcommand that only binds its arguments to a command record. */
    abstract static class Binding extends Subcommand {
        /** Called before connecting; may throw a usage error. */
        abstract OperatorCommand bind();

        @Override
        public final Integer call() {
            final OperatorCommand command = bind();
            return parent.run(Routing.of(command), commands -> commands.execute(command));
        }
    }

    ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}

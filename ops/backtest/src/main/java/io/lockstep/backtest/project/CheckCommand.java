package io.lockstep.backtest.project;

import io.lockstep.codecs.Release;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep strategy check}. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Checks that a jar is deterministic, so that all members and every replay make the same decisions. Reports"
                    + " clocks, randomness, hash order, floating point, files, threads and fields that a snapshot would"
                    + " lose, with class, method and line. Members apply the same check.",
            "It also runs each strategy's constructor, and fails if that throws."
        })
final class CheckCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE.jar", description = "A jar with strategies.")
    private Path jar = Path.of("");

    @Mixin
    private final JarReview review = new JarReview();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        review.run(jar, spec.commandLine().getOut());
        return 0;
    }
}

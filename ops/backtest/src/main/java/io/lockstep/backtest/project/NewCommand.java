package io.lockstep.backtest.project;

import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep strategy new}. */
@Command(
        name = "new",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Creates a Maven project with an example strategy and its test.")
final class NewCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "The name of the strategy: dip-buyer or DipBuyer.")
    private String name = "";

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description =
                    "The project folder, which must be new or empty (default: a folder with the strategy's name).")
    private @Nullable Path folder;

    @Option(
            names = "--template",
            paramLabel = "TEMPLATE",
            converter = Template.Converter.class,
            description =
                    "The example to start from: the portfolio strategies ema-rsi, pairs, rotation or grid; or the tick strategies"
                            + " dip-buyer or hedged-maker (default: dip-buyer).")
    private Template template = Template.DIP_BUYER;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final Project project = Project.named(name, template);
        final Path directory = folder == null ? Path.of(project.kind()) : folder;
        project.write(directory);
        final String jar =
                directory.resolve("target").resolve(project.kind() + ".jar").toString();
        spec.commandLine()
                .getOut()
                .printf(
                        """
            Created %s and its test. Next steps:
              lockstep strategy build %s
            %s""",
                        project.source(directory),
                        directory,
                        template.nextSteps(jar).indent(2));
        return 0;
    }
}

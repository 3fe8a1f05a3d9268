package io.lockstep.simulation.explore;

import io.lockstep.statemachine.engine.Levels;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code check-engine --explore}. */
public final class ExploreOptions {
    @Option(
            names = "--explore",
            required = true,
            description = "Instead, run every short sequence of trading actions, and check the rules for stops.")
    boolean isSelected;

    @Option(names = "--depth", paramLabel = "N", description = "The most actions in a sequence (default: 6).")
    private int depth = 6;

    @Option(names = "--level", paramLabel = "N", description = "The behaviour level to explore (default: the newest).")
    private int level = Levels.NEWEST;

    @Option(names = "--part", paramLabel = "I/N", description = "Explore only part I of N (default: 1/1).")
    private String part = "1/1";

    /** Prints the findings, and returns whether every rule held. */
    public boolean run(CommandLine command) {
        if (depth < 1) {
            throw new ParameterException(command, "--depth must be positive, but is " + depth);
        }
        if (level < Exploration.MIN_LEVEL || level > Levels.NEWEST) {
            throw new ParameterException(
                    command,
                    "--level must be from " + Exploration.MIN_LEVEL + " to " + Levels.NEWEST + ", but is " + level);
        }
        final String[] numbers = part.split("/", -1);
        if (!part.matches("[1-9]\\d{0,5}/\\d{1,6}") || Integer.parseInt(numbers[0]) > Integer.parseInt(numbers[1])) {
            throw new ParameterException(
                    command, "--part must be I/N with I from 1 to N, such as 2/4, but is \"" + part + "\"");
        }
        final Findings findings =
                Exploration.run(level, depth, Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
        command.getOut().println(findings.report());
        command.getOut().flush();
        return findings.violations() == 0;
    }
}

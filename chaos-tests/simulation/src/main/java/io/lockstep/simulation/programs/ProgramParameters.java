package io.lockstep.simulation.programs;

import java.util.SplittableRandom;

/** The two parameters through which a world gives a program its style, and prompts its decisions. */
public final class ProgramParameters {
    public static final String STYLE = "style";
    public static final String DECISION = "decision";

    /** A parameter's lowest digit in this base names the owner of a style, or the shard of a decision. */
    public static final int BASE = 16;

    private ProgramParameters() {}

    public static int draw(int digit, SplittableRandom random) {
        return BASE * random.nextInt(1, Integer.MAX_VALUE / BASE) + digit;
    }

    static int ownerOf(long style) {
        return (int) (style % BASE);
    }

    static int shardOf(long decision) {
        return (int) (decision % BASE);
    }
}

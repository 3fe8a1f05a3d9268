package io.lockstep.simulation.programs;

import java.util.List;

/**
 * The requests of one callback, or of one message of a bot.
 *
 * @param isRepeated whether it only repeats an earlier target, as many strategies do at each quote
 */
public record Decision(int ownerId, List<Intent> intents, boolean isRepeated) {}

package io.lockstep.simulation.engine;

import io.lockstep.simulation.model.Input;
import io.lockstep.simulation.model.ModelWorld;

/** Draws send histories. Most agree with the log, because each of the others halts all trading. */
final class SentMaker {
    private SentMaker() {}

    static Input.Sent draw(Chance chance, ModelWorld world) {
        final long open = world.open.isEmpty() ? 0 : world.open.lastKey();
        final long near = world.lastOrderId() + chance.between(-2, 2);
        return switch (chance.weighted(40, 50, 2, 2, 2, 2, 2)) {
            case 0 -> Input.Sent.NONE;
            case 1 -> new Input.Sent(1, open, open, 0, 0);
            case 2 -> new Input.Sent(1, near, 0, 0, 0);
            case 3 -> new Input.Sent(1, open, open, chance.below(3), 0);
            case 4 -> new Input.Sent(1, open, 0, 0, chance.oneIn(2) ? near : 1);
            case 5 -> new Input.Sent(chance.between(-1, 2), chance.below(2), 0, 0, 0);
            default -> new Input.Sent(1, Long.MAX_VALUE, -1, 0, Long.MIN_VALUE);
        };
    }
}

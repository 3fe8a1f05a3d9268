package io.lockstep.simulation.world;

import java.util.SplittableRandom;

/**
 * The properties of the venue and its accounts that vary between position worlds.
 *
 * @param stepLots the quantity step of every instrument
 * @param isBuyFeeInBase whether a spot purchase pays its fee in the coin bought
 * @param walletLots the opening balance of each coin, which belongs to no position
 */
public record VenueRules(long stepLots, boolean isBuyFeeInBase, long walletLots) {
    public static final VenueRules PLAIN = new VenueRules(1, false, 0);

    public static VenueRules random(SplittableRandom random) {
        return new VenueRules(
                random.nextInt(3) == 0 ? 10 : 1, random.nextInt(3) == 0, random.nextInt(3) == 0 ? 500 : 0);
    }
}

package io.lockstep.simulation.world;

import io.lockstep.cell.Harness;
import io.lockstep.venue.VenueConfig;
import java.util.SplittableRandom;

/**
 * The properties of the venue and its accounts that vary between position worlds.
 *
 * @param stepLots the quantity step of every instrument
 * @param isBuyFeeInBase whether a spot purchase pays its fee in the coin bought
 * @param walletLots the opening balance of each coin, which belongs to no position
 * @param hasInitDefaults whether the cell and the venue begin with the settings and limits of {@code init}
 * @param hasFeeCoin whether the account holds BNB, in which Binance then charges the spot fees
 * @param programSeed selects further {@link Markets}, and the random programs that trade them; 0 for neither
 */
public record VenueRules(
        long stepLots,
        boolean isBuyFeeInBase,
        long walletLots,
        boolean hasInitDefaults,
        boolean hasFeeCoin,
        long programSeed) {
    public static final VenueRules PLAIN = new VenueRules(1, false, 0, false, false, 0);

    public static VenueRules random(SplittableRandom random) {
        return new VenueRules(
                random.nextInt(3) == 0 ? 10 : 1,
                random.nextInt(3) == 0,
                random.nextInt(3) == 0 ? 500 : 0,
                false,
                false,
                0);
    }

    public VenueRules withInitDefaults() {
        final VenueConfig venue = VenueConfig.load(null, Harness.POSITION_WORLD.settings("venue"));
        return new VenueRules(stepLots, venue.fees().isSpotBuyFeeInBase(), walletLots, true, hasFeeCoin, programSeed);
    }

    public VenueRules withFeeCoin() {
        return new VenueRules(stepLots, isBuyFeeInBase, walletLots, hasInitDefaults, true, programSeed);
    }

    public Harness harness() {
        return hasInitDefaults ? Harness.POSITION_WORLD : Harness.VARIED_WORLD;
    }

    public VenueRules withPrograms(long seed) {
        return new VenueRules(stepLots, isBuyFeeInBase, walletLots, hasInitDefaults, hasFeeCoin, seed | 1);
    }

    public boolean hasPrograms() {
        return programSeed != 0;
    }
}

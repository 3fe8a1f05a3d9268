package io.lockstep.gatewayegress.venue;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * How a venue margins an account's position in one instrument.
 *
 * @param leverage 0 if it is unknown
 * @param floorsInLots whether the brackets' floors are position sizes in lots, rather than values in units of the settlement asset
 */
public record VenueMargin(boolean isIsolated, int leverage, boolean floorsInLots, List<Bracket> brackets) {
    /** As many as fit into one log message. */
    public static final int MAX_BRACKETS = 40;

    private static final int MAX_LEVERAGE = 1_000;
    private static final int MAX_SCALE = 40;
    private static final long PPM = 1_000_000;

    /** From its floor on, maintenance margin is the position's value times the rate, less the deduction. */
    public record Bracket(long floor, long maintenancePpm, long deductionUnits) {}

    /**
     * Checks a venue's brackets. If there are too many, the last one kept takes the highest rate, which errs on the safe side.
     *
     * @throws IOException if there is none, the floors do not rise from 0, or a number is out of range
     */
    public static List<Bracket> checked(List<Bracket> brackets) throws IOException {
        if (brackets.isEmpty() || brackets.getFirst().floor != 0) {
            throw new IOException("the venue's margin brackets have none that starts at 0");
        }
        long previousFloor = -1;
        for (Bracket bracket : brackets) {
            if (bracket.floor <= previousFloor || bracket.maintenancePpm >= PPM) {
                throw new IOException("invalid margin bracket " + bracket);
            }
            previousFloor = bracket.floor;
        }
        if (brackets.size() <= MAX_BRACKETS) {
            return List.copyOf(brackets);
        }
        final List<Bracket> kept = new ArrayList<>(brackets.subList(0, MAX_BRACKETS - 1));
        kept.add(new Bracket(brackets.get(MAX_BRACKETS - 1).floor, brackets.getLast().maintenancePpm, 0));
        return List.copyOf(kept);
    }

    /** Parses a leverage. A fraction is rounded down, which overstates the initial margin. 0 stays 0, which is unknown. */
    public static int leverage(String text) throws IOException {
        return number(text, 0, RoundingMode.UP) == 0
                ? 0
                : Math.clamp(number(text, 0, RoundingMode.DOWN), 1, MAX_LEVERAGE);
    }

    public boolean isLeverageKnown() {
        return leverage > 0;
    }

    /** Parses a maintenance margin rate such as {@code 0.004}, rounding up. */
    public static long ratePpm(String text) throws IOException {
        return number(text, -6, RoundingMode.UP);
    }

    /** Parses a number that is not negative, in multiples of 10^exponent. One beyond 64 bits, such as "no cap", saturates. */
    public static long number(String text, int exponent, RoundingMode rounding) throws IOException {
        try {
            final BigDecimal number = new BigDecimal(text);
            if (number.signum() < 0 || number.scale() > MAX_SCALE || number.scale() < -MAX_SCALE) {
                throw new IOException("a number in the venue's margin terms is out of range: " + text);
            }
            return number.scaleByPowerOfTen(-exponent)
                    .min(BigDecimal.valueOf(Long.MAX_VALUE - 1))
                    .setScale(0, rounding)
                    .longValue();
        } catch (NumberFormatException e) {
            throw new IOException("the venue's margin terms contain an invalid number: " + text, e);
        }
    }
}

package io.lockstep.statemachine.headline;

import io.lockstep.codecs.DisplayAmounts;
import io.lockstep.codecs.Unit;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The lines of {@code status} about net and hedged positions. */
public final class HedgeLines {
    private HedgeLines() {}

    public static List<String> of(List<NetPosition> net, List<HedgeFigures> hedges) {
        final List<String> lines = new ArrayList<>();
        if (!net.isEmpty()) {
            lines.add(net.stream()
                    .map(each -> NetPosition.text(each.coins(), each.coin()))
                    .collect(Collectors.joining(", ", "net: ", "")));
        }
        for (final HedgeFigures hedge : hedges) {
            lines.add(summary(hedge));
            lines.add(leg(hedge.first(), hedge.coin()));
            lines.add(leg(hedge.second(), hedge.coin()));
        }
        return lines;
    }

    private static String summary(HedgeFigures hedge) {
        return "hedge: " + hedge.owner()
                + (hedge.target() == null
                        ? ", hedges its fills"
                        : ", target " + NetPosition.text(hedge.target(), hedge.coin()))
                + (hedge.cooldownSeconds() == null
                        ? ""
                        : ", waits " + rounded(hedge.cooldownSeconds(), 0) + " s for its cooldown")
                + ", imbalance " + NetPosition.text(hedge.imbalance(), hedge.coin())
                + (hedge.basis() == null ? "" : ", basis " + percent(hedge.basis(), 4))
                + ", unhedged for " + rounded(hedge.unhedgedSeconds(), 3) + " s in total (longest "
                + rounded(hedge.longestUnhedgedSeconds(), 3) + " s), slippage "
                + DisplayAmounts.of(hedge.slippage(), hedge.second().asset()) + " of " + rounded(hedge.hedgedValue(), 2)
                + " "
                + hedge.second().asset();
    }

    private static String leg(HedgeFigures.Leg leg, String coin) {
        return "  " + NetPosition.text(leg.coins(), coin) + " on " + leg.shard()
                + (leg.fundingRate() == null || leg.fundingIntervalSeconds() == null
                        ? ""
                        : ", funding rate " + percent(leg.fundingRate(), 4) + " per "
                                + Unit.NANOSECONDS.format(leg.fundingIntervalSeconds()
                                        .movePointRight(9)
                                        .longValue()))
                + (leg.funding().signum() == 0
                        ? ""
                        : ", funding earned " + DisplayAmounts.of(leg.funding(), leg.asset()) + " " + leg.asset())
                + (leg.liquidationDistance() == null
                        ? ""
                        : ", " + percent(leg.liquidationDistance(), 1) + " from liquidation")
                + (leg.estimatedPrice() == null
                        ? ""
                        : ", no quotes: valued at an estimated "
                                + leg.estimatedPrice().toPlainString())
                + (leg.passedBackstopPrice() == null
                        ? ""
                        : ". Its backstop at " + leg.passedBackstopPrice().toPlainString()
                                + " has probably filled, which leaves the other leg UNHEDGED. Check the position at the exchange");
    }

    private static String percent(BigDecimal ratio, int decimals) {
        return rounded(ratio.movePointRight(2), decimals) + "%";
    }

    private static String rounded(BigDecimal number, int decimals) {
        return number.setScale(decimals, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}

package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.margin.MarginBracket;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code GET /api/v5/public/position-tiers}. OKX sizes tiers in contracts and the paper exchange by value, so its brackets are converted
 * at the next power of ten above the price: the tiers then stay the same while the price moves, and never understate the margin.
 */
final class PositionTiers {
    private static final int PPM_EXPONENT = -6;

    private PositionTiers() {}

    static List<Row> rows(PaperVenue venue, Instruments instruments, Args args) throws Refusal {
        if (!List.of("SWAP", "FUTURES").contains(args.require("instType"))) {
            throw new Refusal(OkxErrors.wrong("instType"));
        }
        if (!List.of("cross", "isolated").contains(args.require("tdMode"))) {
            throw new Refusal(OkxErrors.wrong("tdMode"));
        }
        final List<Row> rows = new ArrayList<>();
        for (String family :
                args.require(args.find("uly") == null ? "instFamily" : "uly").split(",")) {
            final List<Instrument> wanted = instruments.wanted(args.with("instFamily", family));
            if (wanted.isEmpty()) {
                throw new Refusal(OkxErrors.NO_INSTRUMENT);
            }
            addTiers(rows, wanted.getFirst(), venue.book(wanted.getFirst().listing()));
        }
        final String tier = args.text("tier");
        return rows.stream()
                .filter(row -> tier.isEmpty() || tier.equals(row.text("tier")))
                .toList();
    }

    private static void addTiers(List<Row> rows, Instrument instrument, PaperBook book) {
        final PaperBook.Level best = book.best(OrderSide.SELL);
        final BigDecimal price = best == null ? BigDecimal.ONE : new BigDecimal(instrument.price(best.priceTicks()));
        final int contractValueExponent = price.precision() - price.scale() + instrument.contractExponent();
        final BigDecimal step = new BigDecimal(instrument.size(1));
        BigDecimal minSize = BigDecimal.ZERO;
        for (MarginBracket bracket : MarginBracket.ALL) {
            final BigDecimal maxSize = BigDecimal.valueOf(bracket.capUsdt())
                    .scaleByPowerOfTen(-contractValueExponent)
                    .divideToIntegralValue(step)
                    .multiply(step)
                    .max(minSize);
            final BigDecimal initialRate =
                    BigDecimal.ONE.divide(BigDecimal.valueOf(bracket.leverageMax()), 4, RoundingMode.UP);
            rows.add(new Row()
                    .put("uly", instrument.family())
                    .put("instFamily", instrument.family())
                    .put("tier", bracket.number())
                    .put("minSz", plain(minSize))
                    .put("maxSz", plain(maxSize))
                    .put("mmr", Decimals.shortest(bracket.ratePpm(), PPM_EXPONENT, 0))
                    .put("imr", plain(initialRate))
                    .put("maxLever", bracket.leverageMax())
                    .put("optMgnFactor", "0")
                    .empty("instId baseMaxLoan quoteMaxLoan"));
            minSize = maxSize.add(step);
        }
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}

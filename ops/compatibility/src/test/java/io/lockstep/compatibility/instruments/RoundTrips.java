package io.lockstep.compatibility.instruments;

import static java.math.BigDecimal.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.SetStop;
import io.lockstep.simulation.world.CommandText;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.Protection;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.stream.Stream;

/** Three trades in one instrument, which end by a stop, a backstop and a close. It keeps its own books, in decimals. */
final class RoundTrips {
    private static final String TRADED = "traded";

    // These have traded too, but their large order was the largest within a limit.
    private static final String WITHIN_RULES = "traded within its maximum order";
    private static final String WITHIN_COINS = "traded within 92 billion coins";
    private static final String WITHIN_LOTS = "traded within 10^15 lots";

    private static final BigDecimal MAX_COINS = BigDecimal.valueOf(Long.MAX_VALUE, 8);
    private static final BigDecimal FEE = BigDecimal.valueOf(SweepCell.FEE_PPM, 6);

    private final SweepCell cell;
    private final ListedEntry entry;
    private final BigDecimal bid;
    private final BigDecimal ask;
    private final BigDecimal smallest;
    private final BigDecimal large;
    private final BigDecimal depth;

    private BigDecimal coins = ZERO;
    private BigDecimal cash = ZERO;

    RoundTrips(SweepCell cell, ListedEntry entry, BigDecimal price) {
        this.cell = cell;
        this.entry = entry;
        bid = price;
        ask = price.add(entry.tick());
        smallest = entry.minQuantity(ask);
        large = quantityOf(entry.largeValue().divide(ask, MathContext.DECIMAL128))
                .add(entry.step())
                .max(smallest);
        depth = large.add(smallest.multiply(BigDecimal.TEN)).min(quantityOf(MAX_COINS.multiply(BigDecimal.TEN)));
    }

    /** Returns how the instrument has traded, or the engine's reason for rejecting the first order. */
    String run() {
        cell.publish(bid, depth);
        cell.start();
        cell.publish(bid, depth);
        final RejectReason rejection = buy(smallest, "type=LIMIT price=" + ask.toPlainString());
        if (rejection != RejectReason.NONE) {
            return rejection.name();
        }
        final BigDecimal tooSmall = smallest.subtract(entry.step());
        if (tooSmall.signum() > 0) {
            assertThat(buy(tooSmall, "type=LIMIT price=" + ask.toPlainString()))
                    .isIn(RejectReason.QUANTITY_BELOW_MINIMUM, RejectReason.NOTIONAL_BELOW_MINIMUM);
        }

        final BigDecimal small = entry.minQuantity(percentOfBid("90")).add(entry.step());
        openWithStop(small);
        exit("the stop", percentOfBid("94.6"), () -> cell.publish(percentOfBid("94.6"), depth));
        openWithStop(small.add(small));
        exit("the backstop", percentOfBid("93"), () -> cell.publishAtVenue(percentOfBid("93"), depth));

        final String outcome = openLargePosition();
        cell.publish(percentOfBid("103"), depth);
        exit("the close", percentOfBid("103"), () -> cell.operators.command(new ClosePosition("0", false)));

        cell.awaitComparison();
        assertThat(cell.shard().scope().state().name()).isEqualTo("ACTIVE");
        assertThat(cell.story())
                .noneMatch(line -> line.contains("anomaly") || line.contains("HALTED") || line.contains("REJECTED"));
        return outcome;
    }

    /** An order beyond a limit must be rejected by the engine, and the largest one within it must trade. */
    private String openLargePosition() {
        final BigDecimal allowed = ListedEntry.round(entry.maxQuantity(), entry.step(), RoundingMode.FLOOR);
        final BigDecimal bookable = quantityOf(MAX_COINS.subtract(coins));
        final BigDecimal countable =
                entry.step().stripTrailingZeros().ulp().min(BigDecimal.ONE).movePointRight(15);
        final BigDecimal largest = allowed.min(bookable).min(countable);
        if (entry.maxPosition().compareTo(large.min(largest)) < 0) {
            openWithStop(entry.maxPosition());
            return WITHIN_RULES;
        }
        if (large.compareTo(largest) <= 0) {
            openWithStop(large);
            return TRADED;
        }
        cell.publish(bid, depth);
        assertThat(buy(large, "type=MARKET"))
                .isIn(RejectReason.QUANTITY_ABOVE_MAXIMUM, RejectReason.NOTIONAL_ABOVE_MAXIMUM);
        openWithStop(largest);
        return largest.compareTo(allowed) == 0
                ? WITHIN_RULES
                : largest.compareTo(bookable) == 0 ? WITHIN_COINS : WITHIN_LOTS;
    }

    private void openWithStop(BigDecimal quantity) {
        cell.publish(bid, depth);
        assertThat(buy(quantity, "type=MARKET")).as("a buy of %s", quantity).isEqualTo(RejectReason.NONE);
        cell.publish(bid, depth);
        cell.operators.command(new SetStop("0", null, percentOfBid("95").toPlainString()));
        cell.await(
                "a backstop",
                () -> Stream.of(new Protection(cell.log.state()).positions())
                        .anyMatch(each -> each.backstop().state() == BackstopState.CONFIRMED));
    }

    private RejectReason buy(BigDecimal quantity, String terms) {
        final RejectReason rejection = cell.operators.attempt(CommandText.parse(
                PlaceOrder.class, "shard=0 side=BUY quantity=" + quantity.toPlainString() + " " + terms));
        if (rejection == RejectReason.NONE) {
            final BigDecimal bought = quantity.multiply(entry.contractSize());
            final BigDecimal value = money(bought.multiply(ask));
            coins = coins.add(bought).subtract(entry.isSpot() ? feeInCoins(bought) : ZERO);
            cash = cash.subtract(value).subtract(entry.isSpot() ? ZERO : money(value.multiply(FEE)));
            awaitBooks("the buy of " + quantity);
        }
        return rejection;
    }

    /** Binance cuts a fee off at eight decimals. The others charge it exactly, and the cell rounds it up. */
    private BigDecimal feeInCoins(BigDecimal bought) {
        return bought.multiply(FEE)
                .setScale(8, entry.venue() == Venue.BINANCE_SPOT ? RoundingMode.DOWN : RoundingMode.UP);
    }

    /** On spot, less than a step remains of what the fees have left. */
    private void exit(String what, BigDecimal price, Runnable cause) {
        final BigDecimal sold = quantityOf(coins).multiply(entry.contractSize());
        final BigDecimal value = money(sold.multiply(price));
        coins = coins.subtract(sold);
        cash = cash.add(value).subtract(money(value.multiply(FEE)));
        cause.run();
        awaitBooks(what);
        cell.await(
                "the end of the orders after " + what,
                () -> cell.shard().orders().first() == null
                        && cell.shard().backstops().first() == null);
    }

    /** The PnL is the cash flow plus the value of the coins, here at the bid. */
    private void awaitBooks(String what) {
        final Position position = cell.shard().position();
        final long before = position.units();
        cell.await("the fill of " + what, () -> position.units() != before);
        assertThat(BigDecimal.valueOf(position.units(), 8))
                .as("coins after " + what)
                .isEqualByComparingTo(coins);

        final long bidTicks =
                bid.movePointLeft(cell.shard().instrument().priceExponent()).longValueExact();
        final long pnlUnits = position.realisedUnits()
                - position.feesUnits()
                + position.unrealisedUnits(cell.shard().instrument(), bidTicks);
        assertThat(BigDecimal.valueOf(pnlUnits, 8))
                .as("PnL after " + what)
                .isEqualByComparingTo(cash.add(money(coins.multiply(bid))));
    }

    private BigDecimal quantityOf(BigDecimal baseAmount) {
        return ListedEntry.round(baseAmount.divide(entry.contractSize()), entry.step(), RoundingMode.FLOOR);
    }

    private BigDecimal percentOfBid(String percent) {
        return ListedEntry.round(
                bid.multiply(new BigDecimal(percent)).movePointLeft(2), entry.tick(), RoundingMode.FLOOR);
    }

    private static BigDecimal money(BigDecimal exact) {
        return exact.setScale(8, RoundingMode.DOWN);
    }
}

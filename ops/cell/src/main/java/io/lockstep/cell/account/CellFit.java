package io.lockstep.cell.account;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether a shard's limits leave room for an order that the venue takes. */
final class CellFit {
    private static final int UNIT_EXPONENT = -8;

    private CellFit() {}

    /** @return what is wrong, and what to do; nothing where an order fits */
    static List<String> problems(CellConfig.Shard shard, FeedInstrument rules, BigDecimal lastPrice)
            throws IOException {
        final String name = rules.symbol() + " (shard " + shard.id() + "): ";
        final List<String> problems = new ArrayList<>();
        if (rules.terms().status() != InstrumentStatus.TRADING) {
            problems.add(name + "the venue does not accept orders, because the instrument's status is "
                    + rules.terms().status());
        }
        final BigDecimal most = number(name + "max-order", shard.limits().maxOrder());
        final BigDecimal least = leastQuantity(rules, lastPrice);
        if (most.compareTo(least) < 0) {
            problems.add(name + "max-order " + most.toPlainString() + " is below the venue's minimum order quantity, "
                    + least.toPlainString() + ": raise it in cell.conf");
        }
        final BigDecimal value = least.multiply(lastPrice).multiply(contract(rules));
        final BigDecimal mostValue =
                number(name + "max-order-notional", shard.limits().maxOrderNotional());
        if (mostValue.compareTo(value) < 0) {
            problems.add(name + "max-order-notional " + mostValue.toPlainString()
                    + " is below the value of the venue's minimum order, "
                    + value.stripTrailingZeros().toPlainString()
                    + ": raise it in cell.conf");
        }
        return problems;
    }

    /** Warnings about limits that allow orders which the venue rejects for this account. */
    static List<String> beyondAccountLimits(
            CellConfig.Limits limits, String base, String quote, AccountInspector.AccountLimits venue)
            throws IOException {
        final List<String> warnings = new ArrayList<>();
        compare("max-order", limits.maxOrder(), venue.maxPerOrder().get(base), base + " in one order", warnings);
        compare(
                "max-order-notional",
                limits.maxOrderNotional(),
                venue.maxPerOrder().get(quote),
                quote + " in one order",
                warnings);
        compare(
                "max-orders",
                Long.toString(limits.maxOrders()),
                venue.maxOpenOrders() == 0 ? null : BigDecimal.valueOf(venue.maxOpenOrders()),
                "open orders",
                warnings);
        return warnings;
    }

    private static void compare(
            String setting, String value, @Nullable BigDecimal max, String unit, List<String> warnings)
            throws IOException {
        if (max != null
                && !value.equals(SetShardLimits.UNLIMITED)
                && number(setting, value).compareTo(max) > 0) {
            warnings.add(setting + " is " + value + ", but the venue allows this account "
                    + max.stripTrailingZeros().toPlainString() + " " + unit + ": lower it in cell.conf");
        }
    }

    private static BigDecimal number(String setting, String text) throws IOException {
        try {
            return text.equals(SetShardLimits.UNLIMITED) ? BigDecimal.valueOf(Long.MAX_VALUE) : new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw new IOException(setting + " in cell.conf must be a number, but is " + text, e);
        }
    }

    /** By the venue's least quantity, and by its least value at this price. */
    static BigDecimal leastQuantity(FeedInstrument rules, BigDecimal price) {
        final BigDecimal leastValue = new BigDecimal(Decimals.text(rules.minNotionalUnits(), UNIT_EXPONENT));
        final BigDecimal step = amount(rules.quantityStepLots(), rules.quantityExponent());
        final BigDecimal byValue = leastValue
                .divide(price.multiply(contract(rules)).multiply(step), 0, RoundingMode.CEILING)
                .multiply(step);
        return amount(rules.minQuantityLots(), rules.quantityExponent())
                .max(byValue)
                .stripTrailingZeros();
    }

    private static BigDecimal contract(FeedInstrument rules) {
        return BigDecimal.valueOf(rules.terms().contractUnits(), -UNIT_EXPONENT);
    }

    static BigDecimal amount(long count, int exponent) {
        return BigDecimal.valueOf(count).scaleByPowerOfTen(exponent);
    }
}

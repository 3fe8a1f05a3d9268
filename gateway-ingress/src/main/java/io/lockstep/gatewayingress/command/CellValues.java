package io.lockstep.gatewayingress.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lockstep.codecs.Unit;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ExchangeList;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the amounts of the section {@code cell} without a running cell, so that a typing error is found before the first change. */
public final class CellValues {
    private static final Pattern WITH_ASSET = Pattern.compile("[0-9.]+ *([0-9]*[A-Za-z]{2}\\w*)");

    /** Empty if only the running cell can tell the assets. */
    private final String quote;

    private CellValues(String quote) {
        this.quote = quote;
    }

    /** @throws IllegalArgumentException that names the first invalid value */
    public static void require(CellConfig cell, Path deployment) {
        if (Deployment.isStrict(deployment)) {
            StrictChecks.require(cell);
        }
        final Config trading = ConfigFiles.loadPartly(ListedStrategies.SECTION, deployment);
        final CellValues values =
                new CellValues(ExchangeList.in(trading).isEmpty() ? "" : trading.getString("quote-asset"));
        cell.limits().forEach((name, limit) -> {
            if (Unit.of(limit.limit().name()).kind() == Unit.Kind.AMOUNT) {
                values.amount("cell." + name, String.valueOf(limit.value()));
            }
        });
        if (!values.quote.isEmpty()) {
            final Config quantities = ConfigFactory.parseMap(
                    Map.of("max-order", SetShardLimits.UNLIMITED, "max-position", SetShardLimits.UNLIMITED));
            values.limits(
                    "trading.limits.", CellConfig.shardLimits(quantities.withFallback(trading.getConfig("limits"))));
        } else {
            cell.shards().forEach(shard -> values.limits("limits of shard " + shard.id() + ": ", shard.limits()));
        }
        cell.strategies().forEach(strategy -> strategy.shardIds().forEach(cell::shard));
    }

    private void limits(String place, CellConfig.Limits limits) {
        amount(place + "max-order-notional", limits.maxOrderNotional());
        if (!limits.maxPositionNotional().isEmpty()) {
            amount(place + "max-position-notional", limits.maxPositionNotional());
        }
        quantity(place + "max-order", limits.maxOrder());
        quantity(place + "max-position", limits.maxPosition());
        Unit.PPM.parse(place + "price-collar-ppm", Long.toString(limits.priceCollarPpm()), 0, RiskLimit.MOST);
        if (limits.maxOrders() < 0 || !RiskLimit.ORDERS_PER_WINDOW.permits(limits.maxOrders())) {
            throw new IllegalArgumentException(place + "max-orders must be 0 to 10000, but is " + limits.maxOrders());
        }
    }

    private void amount(String name, String text) {
        final Matcher written = WITH_ASSET.matcher(text);
        try {
            Unit.money(quote.isEmpty() && written.matches() ? written.group(1) : quote)
                    .parse(name, text, 0, RiskLimit.MOST);
        } catch (IllegalArgumentException e) {
            throw text.contains(",")
                    ? new IllegalArgumentException(
                            e.getMessage() + ". Use a decimal point and no thousands separator", e)
                    : e;
        }
    }

    /** Its step and unit come from the exchange. */
    private static void quantity(String name, String text) {
        if (!text.equals(SetShardLimits.UNLIMITED) && !text.matches("[0-9.]+[^,]*")) {
            throw new IllegalArgumentException(
                    name + " must be a quantity such as 1000.5, or unlimited, but is \"" + text + '"');
        }
    }
}

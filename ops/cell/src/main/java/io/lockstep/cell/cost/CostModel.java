package io.lockstep.cell.cost;

import static io.lockstep.cell.cost.CostEstimate.Category.COMPUTE;
import static io.lockstep.cell.cost.CostEstimate.Category.DATA;
import static io.lockstep.cell.cost.CostEstimate.Category.NETWORK;
import static io.lockstep.cell.cost.CostEstimate.Category.OBSERVABILITY;
import static java.math.BigDecimal.ONE;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import io.lockstep.cell.cost.CostEstimate.Category;
import io.lockstep.cell.cost.CostEstimate.Item;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Prices the resources that ops/terraform creates for a profile. A resource that is added there needs an item here. */
final class CostModel {
    private static final BigDecimal HOURS_PER_DAY = BigDecimal.valueOf(24);

    /** The scrape interval in observability.tf is 30 s. */
    private static final BigDecimal SCRAPES_PER_DAY = BigDecimal.valueOf(2_880);

    private static final int RULES_PER_WEB_ACL = 2;
    private static final int MILLION_DIGITS = 6;

    private final Config profile;
    private final Config prices;
    private final List<Item> items = new ArrayList<>();

    private CostModel(Config profile, Config prices) {
        this.profile = profile;
        this.prices = prices;
    }

    /** @throws ConfigException if a size or a price is missing or invalid */
    static CostEstimate estimate(Config profile, Config prices) {
        final CostModel model = new CostModel(profile, prices);
        model.addCompute();
        model.addDataServices();
        model.addStorage();
        model.addNetwork();
        model.addObservability();
        final Map<Category, BigDecimal> budgets = new EnumMap<>(Category.class);
        if (model.has("budget_usd_per_day")) {
            for (Category category : Category.values()) {
                budgets.put(category, model.size("budget_usd_per_day." + category.label()));
            }
        }
        return new CostEstimate(List.copyOf(model.items), budgets);
    }

    private void addCompute() {
        hourly(COMPUTE, "EKS control plane", ONE, "hour.eks");
        instances(COMPUTE, "nodes", "nodes.count");
        stored(COMPUTE, "node disks", size("nodes.count").multiply(size("nodes.disk_gb")), "ebs");
        if (has("backtest_nodes")) {
            final String type = profile.getString("backtest_nodes.type");
            final BigDecimal hours = size("usage.spot_hours_per_day");
            add(COMPUTE, "spot nodes " + type, hours, "hour", ConfigUtil.joinPath("spot-hour", type), ONE);
        }
    }

    private void addDataServices() {
        if (has("database")) {
            final String engine = profile.getString("database.engine");
            // Aurora's instances share one volume.
            final BigDecimal copies = engine.equals("aurora") ? ONE : size("database.instances");
            instances(DATA, "database", "database.instances");
            stored(DATA, "database storage", size("database.storage_gb").multiply(copies), engine);
        }
        if (has("cache")) {
            instances(DATA, "cache", "cache.count");
        }
        if (has("kafka")) {
            instances(DATA, "kafka", "kafka.count");
            stored(DATA, "kafka storage", size("kafka.storage_gb").multiply(size("kafka.count")), "kafka");
        }
    }

    private void addStorage() {
        stored(DATA, "volumes of the cell", size("usage.volumes_gb"), "ebs");
        stored(DATA, "S3", size("usage.s3_gb"), "s3");
        if (profile.getBoolean("disaster_recovery")) {
            stored(DATA, "S3 replica", size("usage.s3_gb"), "s3");
            transferred(DATA, "S3 replication", "s3_new", "cross-region");
        }
        if (profile.getBoolean("cdn")) {
            transferred(DATA, "CDN traffic", "cdn", "cdn");
        }
    }

    private void addNetwork() {
        final BigDecimal zones = size("zones");
        final boolean hasLoadBalancer = profile.getBoolean("load_balancer");
        hourly(NETWORK, "NAT gateways", zones, "hour.nat-gateway");
        transferred(NETWORK, "NAT traffic", "nat", "nat");
        final BigDecimal addresses = hasLoadBalancer ? zones.add(zones.max(BigDecimal.TWO)) : zones;
        hourly(NETWORK, "public addresses", addresses, "hour.public-address");
        if (hasLoadBalancer) {
            hourly(NETWORK, "load balancer", ONE, "hour.load-balancer");
            hourly(NETWORK, "load balancer capacity", ONE, "hour.load-balancer-unit");
        }
        final long webAcls = (hasLoadBalancer ? 1L : 0L) + (profile.getBoolean("cdn") ? 1 : 0);
        monthly(NETWORK, "WAF web ACLs", BigDecimal.valueOf(webAcls), "month", "month.web-acl");
        monthly(NETWORK, "WAF rules", BigDecimal.valueOf(webAcls * RULES_PER_WEB_ACL), "month", "month.waf-rule");
        final int services = profile.getStringList("private_link").size();
        if (services > 0) {
            hourly(NETWORK, "PrivateLink endpoints", zones.multiply(BigDecimal.valueOf(services)), "hour.private-link");
            transferred(NETWORK, "PrivateLink traffic", "private_link", "private-link");
        }
        transferred(NETWORK, "traffic between zones", "cross_zone", "cross-zone");
        transferred(NETWORK, "traffic to the internet", "internet", "internet");
    }

    private void addObservability() {
        transferred(OBSERVABILITY, "log ingestion", "logs", "logs");
        final BigDecimal retained = size("usage.logs_gb_per_day").multiply(size("observability.log_days"));
        stored(OBSERVABILITY, "log storage", retained, "logs");
        if (profile.getBoolean("observability.metrics")) {
            hourly(OBSERVABILITY, "metric scraper", ONE, "hour.metric-scraper");
            counted("metric samples", size("usage.metric_series").multiply(SCRAPES_PER_DAY), "metric-samples");
        }
        if (profile.getBoolean("observability.tracing")) {
            counted("traces", size("usage.traces_per_day"), "traces");
        }
    }

    private void instances(Category category, String section, String count) {
        final String type = profile.getString(section + ".type");
        hourly(category, section + " " + type, size(count), ConfigUtil.joinPath("instance-hour", type));
    }

    private void hourly(Category category, String name, BigDecimal count, String price) {
        add(category, name, count, "hour", price, HOURS_PER_DAY);
    }

    private void stored(Category category, String name, BigDecimal gigabytes, String price) {
        monthly(category, name, gigabytes, "GB-month", "gb-month." + price);
    }

    private void monthly(Category category, String name, BigDecimal quantity, String unit, String price) {
        add(category, name, quantity, unit, price, ONE.divide(CostEstimate.DAYS_PER_MONTH, MathContext.DECIMAL64));
    }

    private void transferred(Category category, String name, String usage, String price) {
        add(category, name, size("usage." + usage + "_gb_per_day"), "GB", "gb." + price, ONE);
    }

    private void counted(String name, BigDecimal perDay, String price) {
        add(OBSERVABILITY, name, perDay.movePointLeft(MILLION_DIGITS), "million", "million." + price, ONE);
    }

    private void add(
            Category category, String name, BigDecimal quantity, String unit, String pricePath, BigDecimal timesADay) {
        if (quantity.signum() == 0) {
            return;
        }
        if (!prices.hasPath(pricePath)) {
            throw new ConfigException.Generic(
                    "the price table has no " + pricePath + ": add it to a copy, and pass that with --prices");
        }
        final BigDecimal price = amount(prices, pricePath);
        items.add(new Item(
                category, name, quantity, unit, price, quantity.multiply(price).multiply(timesADay)));
    }

    /** An optional part must be written as null, so that a misspelt name does not lower the estimate. */
    private boolean has(String path) {
        return !profile.getIsNull(path);
    }

    private BigDecimal size(String path) {
        return amount(profile, path);
    }

    private static BigDecimal amount(Config config, String path) {
        final double value = config.getDouble(path);
        if (!Double.isFinite(value) || value < 0) {
            throw new ConfigException.BadValue(
                    config.getValue(path).origin(), path, "must be zero or more, but is " + config.getString(path));
        }
        return BigDecimal.valueOf(value);
    }
}

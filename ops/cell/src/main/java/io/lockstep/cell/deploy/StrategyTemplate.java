package io.lockstep.cell.deploy;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.lockstep.cell.deploy.trading.DerivedCell;
import io.lockstep.cell.deploy.trading.Pair;
import io.lockstep.process.deployment.ConfigFiles;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sections of a new deployment file that follow from one strategy.
 *
 * @param entry its settings in {@code trading.strategies}
 * @param pairs at least one of each market that it trades
 * @param wallet of each account
 * @param stake the most that it puts into one entry, without leverage
 * @param fee as a part of a trade's value; null for the paper venue's own
 */
record StrategyTemplate(
        String name,
        Map<String, Object> entry,
        String exchange,
        boolean isSynthetic,
        List<Pair> pairs,
        BigDecimal wallet,
        BigDecimal stake,
        BigDecimal leverage,
        @Nullable BigDecimal fee) {
    String quote() {
        return pairs.getFirst().quote();
    }

    String trading() {
        return """
    # After an edit of this file or of a strategy, run: lockstep apply. These settings: ops/config/trading.conf.
    trading {
      exchange = %s
      # true: the dry run uses generated prices.
      synthetic = %s
      quote-asset = %s
      strategies {
        %s {
    %s    }
      }
      limits {
    %s  }
    }
    cell {
    %s}
    include "%s"
    """.formatted(
                ConfigUtil.quoteString(exchange),
                isSynthetic,
                quote(),
                name,
                entry.entrySet().stream()
                        .map(each -> each.getKey() + " = "
                                + ConfigValueFactory.fromAnyRef(each.getValue()).render(ConfigRenderOptions.concise()))
                        .collect(Collectors.joining("\n"))
                        .indent(6),
                body(SafeDefaults.pairLimits(wallet, stake, leverage)).indent(4),
                body(SafeDefaults.cellLimits(
                                wallet.multiply(BigDecimal.valueOf(pairs.stream()
                                        .map(Pair::exchange)
                                        .distinct()
                                        .count())),
                                leverage))
                        .indent(2),
                DerivedCell.FILE);
    }

    String paperAccount() {
        final Map<String, String> balances = new TreeMap<>();
        ConfigFiles.load("venue", null, List.of())
                .getObject("balances")
                .keySet()
                .forEach(asset -> balances.put(asset, "0"));
        balances.put(quote(), plain(wallet));
        return """
    # The paper account.
    venue {
      balances %s%s
    }
    gateway {
      accounts = []
    }
    """.formatted(
                        balances.entrySet().stream()
                                .map(each -> each.getKey() + " = \"" + each.getValue() + '"')
                                .collect(Collectors.joining(", ", "{ ", " }")),
                        fee == null
                                ? ""
                                : "\n  fees-ppm { spot-maker = %1$d, spot-taker = %1$d, usdm-maker = %1$d, usdm-taker = %1$d }"
                                        .formatted(fee.movePointRight(6).longValue()));
    }

    private static String body(List<SafeDefaults.Setting> settings) {
        return SafeDefaults.text(
                settings.stream().map(SafeDefaults.Setting::relative).toList());
    }

    static String plain(BigDecimal amount) {
        return amount.setScale(8, RoundingMode.UP).stripTrailingZeros().toPlainString();
    }
}

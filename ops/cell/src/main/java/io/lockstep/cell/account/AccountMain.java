package io.lockstep.cell.account;

import io.lockstep.codecs.Release;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.GatewayConfig.Environment;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.options.SettingsOptions;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep account}: looks at the accounts of an order gateway, before it trades for them. */
@Command(
        name = "lockstep account",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Checks and certifies venue accounts.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {AccountMain.Check.class, CertifyCommand.class})
public final class AccountMain {
    private static final int GOOD = 0;
    private static final int BAD = 1;

    public static void main(String[] args) {
        System.exit(new CommandLine(new AccountMain()).execute(args));
    }

    /** Runs {@code account check}, and returns the available amount of an asset; empty if the check fails. */
    public static Optional<BigDecimal> checkedBalance(Path file, int account, String asset) {
        final Check check = new Check();
        return new CommandLine(check).execute("--config=" + file, "--account=" + account) == GOOD
                ? Optional.of(check.reports.getFirst().available(asset))
                : Optional.empty();
    }

    /** {@code ./lockstep account check}. */
    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            description = "Connects to the accounts of gateway.conf as a gateway does, and reports their settings and"
                    + " anything that would prevent trading. It is read-only unless --place is given.",
            footer = {
                "",
                "Exit codes: 0 the cell can trade, 1 it cannot, 2 invalid settings.",
                "All settings with their defaults: ops/config/gateway.conf, ops/config/cell.conf"
            })
    static final class Check implements Callable<Integer> {
        @Mixin
        private final SettingsOptions settings = new SettingsOptions();

        @Mixin
        private final CellOption cell = new CellOption();

        @Option(names = "--account", paramLabel = "N", description = "Only this account (default: all).")
        private @Nullable Integer account;

        @Option(names = "--live", description = "Connect to the real exchange. Same as --set venue-environment=LIVE.")
        private boolean live;

        @Option(
                names = "--place",
                description = "Also place an order a few percent away from the market, and cancel it. Refused for live"
                        + " accounts.")
        private boolean place;

        @Option(names = "--json", description = "Print JSON instead of text.")
        private boolean json;

        private final List<AccountReport> reports = new ArrayList<>();

        @Override
        public Integer call() {
            settings.set("venue-environment", live ? Environment.LIVE : null);
            return settings.run((file, all) -> {
                final GatewayConfig gateway = GatewayConfig.load(file, all);
                final CellConfig cellConfig = cell.load(file);
                final List<GatewayConfig.Account> accounts = gateway.accounts().stream()
                        .filter(each -> account == null || each.id() == account)
                        .toList();
                if (accounts.isEmpty()) {
                    throw new IllegalArgumentException(
                            "--account " + account + " does not match the id of any account in gateway.conf");
                }
                if (place && gateway.environment() == Environment.LIVE) {
                    throw new IllegalArgumentException(
                            "--place would trade real money: it is for the paper venue and for testnets");
                }
                return () -> check(gateway, cellConfig, cell.describe(file), accounts);
            });
        }

        private int check(
                GatewayConfig gateway, CellConfig cellConfig, String cellFile, List<GatewayConfig.Account> accounts) {

            for (final GatewayConfig.Account each : accounts) {
                final AccountReport report = new AccountReport(each.id(), each.venue(), gateway.environment());
                report.fact("cell file", cellFile);
                try (AccountCheck check = new AccountCheck(gateway, each, cellConfig, report)) {
                    check.run(place);
                } catch (IOException e) {
                    report.problem(String.valueOf(e.getMessage()));
                }
                reports.add(report);
            }
            System.out.print(json ? AccountReport.json(reports) : AccountReport.text(reports));
            return reports.stream().allMatch(AccountReport::isGood) ? GOOD : BAD;
        }
    }
}

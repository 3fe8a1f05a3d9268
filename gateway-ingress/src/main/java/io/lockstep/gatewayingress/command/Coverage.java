package io.lockstep.gatewayingress.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ExchangeList;
import io.lockstep.process.deployment.ListedAccounts;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the instruments of a deployment that have no feed or no account. */
public final class Coverage {
    /** Marks a shard that needs no account. */
    public static final String PRICES_ONLY = "prices-only";

    public record Gap(String problem, String remedy) {
        @Override
        public String toString() {
            return problem + ". " + remedy;
        }
    }

    private Coverage() {}

    /** Empty if the settings are invalid, or only other machines can resolve them. Their own checks report that. */
    public static List<Gap> gaps(Deployment deployment) {
        try {
            final List<CellConfig.Instrument> instruments = CellConfig.instruments(deployment.file());
            return Stream.concat(feedGaps(deployment, instruments), accountGaps(deployment, instruments))
                    .toList();
        } catch (ConfigException | IllegalArgumentException _) {
            return List.of();
        }
    }

    private static Stream<Gap> feedGaps(Deployment deployment, List<CellConfig.Instrument> instruments) {
        final List<DeployedProcess> feeds = deployment.all(ProcessKind.FEED);
        if (feeds.isEmpty()) {
            return Stream.of(new Gap("no feed publishes " + names(instruments), "Add one to deployment.feeds"));
        }
        final Config feed = ConfigFiles.load(
                "feed",
                deployment.file(),
                List.of(
                        "source-id=" + feeds.getFirst().id(),
                        "egress-host=" + feeds.getFirst().host()));
        final String source = feed.getString("source");
        return instruments.stream()
                .filter(each -> LiveFeeds.isLive(source) && !LiveFeeds.has(source, each.venue()))
                .collect(Collectors.groupingBy(
                        each -> VenueRegistry.exchange(each.venue()).name(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .filter(each -> !feed.hasPath("sources." + each.getKey()))
                .map(each -> new Gap(
                        "no feed has a source for " + names(each.getValue()),
                        "Set feed.sources." + each.getKey() + " to " + each.getKey()
                                + ", or to the URL of a paper venue"));
    }

    private static Stream<Gap> accountGaps(Deployment deployment, List<CellConfig.Instrument> instruments) {
        final Map<Integer, Venue> listed =
                ListedAccounts.of(deployment).map(ListedAccounts::venues).orElse(null);
        if (listed == null) {
            return Stream.empty();
        }
        record Account(int id, Venue venue) {}
        final Map<Account, List<CellConfig.Instrument>> lacking = new LinkedHashMap<>();
        for (final Config shard :
                ConfigFiles.loadPartly("cell", deployment.file()).getConfigList("shards")) {
            final int id = shard.getInt("account");
            final int instrumentId = shard.getInt("instrument");
            if (!(shard.hasPath(PRICES_ONLY) && ConfigFiles.flag(shard, PRICES_ONLY))) {
                instruments.stream()
                        .filter(each -> each.id() == instrumentId && each.venue() != listed.get(id))
                        .forEach(each -> lacking.computeIfAbsent(new Account(id, each.venue()), _ -> new ArrayList<>())
                                .add(each));
            }
        }
        return lacking.entrySet().stream().map(each -> {
            final Account account = each.getKey();
            final String problem = names(each.getValue()) + " cannot be traded: account " + account.id();
            return listed.containsKey(account.id())
                    ? new Gap(
                            problem + " is at " + listed.get(account.id()),
                            "Give " + account.venue() + " its own account id, in cell.shards and gateway.accounts")
                    : new Gap(
                            problem + " is not in gateway.accounts",
                            accountRemedy(deployment, account.id(), account.venue()));
        });
    }

    public static String accountRemedy(Deployment deployment, int id, Venue venue) {
        final Mode mode = deployment.mode();
        if (mode == null || ExchangeList.of(deployment).isEmpty()) {
            return "Add { id = " + id + ", venue = " + venue + " } with its API key to gateway.accounts";
        }
        return mode == Mode.PAPER
                ? "Run lockstep apply, which adds a paper account"
                : "Add its key with lockstep go-live" + (mode == Mode.TESTNET ? " --testnet" : "")
                        + ", then run lockstep apply";
    }

    private static String names(List<CellConfig.Instrument> instruments) {
        return instruments.stream()
                .map(each -> VenueRegistry.instrumentName(each.venue(), each.symbol()))
                .distinct()
                .collect(Collectors.joining(", "));
    }
}

package io.lockstep.cell;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import io.lockstep.codecs.Principals;
import io.lockstep.gatewayingress.command.PrincipalsMain;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the deployment file of a demo, test, benchmark or chaos run. Its directory also holds the data and the secrets. */
public final class DeploymentWriter {
    public static final String FILE = "deployment.conf";

    // Ports, counted from the base port.
    public static final int BACKUP = 30;
    public static final int ZOOKEEPER = 103;
    private static final int PORTS_PER_MEMBER = 10;
    private static final int VENUE = 100;
    private static final int GATEWAY = 110;
    private static final int FEED = 120;

    private final Path directory;
    private final Place place;
    private Config content = ConfigFactory.empty();

    /** Begins with only members. Creates the secrets, unless the directory has them. */
    public DeploymentWriter(Path directory, Place place, int members) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        this.place = place;
        final Path principals = this.directory.resolve("principals");
        if (!Files.exists(principals)) {
            Principals.create(principals, PrincipalsMain.STANDARD);
        }
        final List<String> addresses = IntStream.range(0, members)
                .mapToObj(id -> ConfigUtil.quoteString(place.address("node-" + id, PORTS_PER_MEMBER * id)))
                .toList();
        deployment("data-dir=.", "secrets=file:" + principals, "members=" + addresses);
        set(Deployment.SECTION, Harness.LOCAL.deviations(Deployment.SECTION));
    }

    /** @param settings each {@code path=value} */
    public DeploymentWriter set(String section, List<String> settings) {
        content = ConfigFiles.parse(section, settings).withFallback(content);
        return this;
    }

    DeploymentWriter deployment(String... settings) {
        return set(Deployment.SECTION, List.of(settings));
    }

    DeploymentWriter feed(int id) {
        return deployment("feeds." + id + "=" + place.address("feed-" + id, FEED + id));
    }

    DeploymentWriter gateway(int id) {
        return deployment("gateways." + id + "=" + place.address("gateway-" + id, GATEWAY + id));
    }

    /** Adds the paper venue, feeds, gateways, the section {@code cell} and the harness's settings. Creates the venue's key, unless the directory has one. */
    void trade(Cell.Plan plan, CellInstruments instruments) throws IOException {
        final VenueAccess access = VenueAccess.in(directory.resolve("keys"), instruments.exchange());
        final String venue = place.address("venue", VENUE);
        deployment("paper-venue=" + venue);
        IntStream.rangeClosed(1, plan.feeds() == 1 ? 1 : instruments.byVenue().size())
                .forEach(this::feed);
        IntStream.rangeClosed(1, plan.gateways()).forEach(this::gateway);
        set("node", plan.memberSettings());
        set(
                "venue",
                List.of(
                        "source="
                                + FeedFactory.ofOneExchange(
                                        plan.market().source(),
                                        instruments.exchange().name()),
                        "speed=" + plan.market().speed(),
                        "seed=" + plan.market().seed(),
                        "symbols="
                                + Stream.of(instruments.symbols().split(","))
                                        .map(ConfigUtil::quoteString)
                                        .toList(),
                        "start=listener",
                        access.venueSetting(instruments.accounts())));
        set("venue", plan.venueSettings());
        set("feed", List.of("principal=feed", "source=" + access.feedSource(URI.create("http://" + venue))));
        set("gateway", List.of(access.gatewaySetting(instruments.accounts())));
        if (plan.gateways() > 1) { // only for the election: service discovery would slow down every process's start
            set("gateway", List.of("zookeeper=" + place.address("zookeeper", ZOOKEEPER)));
        }
        final Config settings = plan.harness().settings(Harness.wallet(plan.venueSettings()));
        settings.entrySet().forEach(each -> requireUnchanged(each.getKey(), settings));
        content = content.withFallback(ConfigFactory.parseString(instruments.cellConf()))
                .withFallback(settings);
    }

    private void requireUnchanged(String path, Config settings) {
        if (content.hasPath(path) && !content.getString(path).equals(settings.getString(path))) {
            throw new IllegalArgumentException("the plan overrides " + path + ": list this deviation in Harness");
        }
    }

    /** Writes the file, and loads it as every process will. */
    public Deployment write() throws IOException {
        final Path file = directory.resolve(FILE);
        final String text = content.root()
                .render(ConfigRenderOptions.concise().setFormatted(true).setJson(false));
        // Atomically, because a running process may be reading it.
        Files.move(Files.writeString(directory.resolve(FILE + ".new"), text), file, StandardCopyOption.ATOMIC_MOVE);
        return Deployment.load(file);
    }
}

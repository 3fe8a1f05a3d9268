package io.lockstep.simulation.world;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that takes part in trading, in virtual time and on one thread: a cluster of three engines, order gateways, the
 * venue, ZooKeeper, a feed and an operator, with the network between them. All chance comes from the seed, and each part
 * has its own, so that one more draw here changes nothing there.
 */
public final class World implements AutoCloseable {
    private static final int FEED_SOURCE = 1;
    private static final int OPERATOR_SOURCE = 2;
    private static final int SECOND_SOURCE = 3;
    private static final int UPGRADE_SOURCE = 4;
    private static final long STARTED_WITHIN_NS = 120 * VirtualTime.SECOND;

    private record Twin(ModelledClient desk, RandomOperator operator) {}

    private final WorldSettings settings;
    private final Markets markets;
    private final Troubles troubles;
    private final VirtualTime time;
    private final Network network = new Network();
    private final FailPoints points;
    private final ModelledCluster cluster;
    private final ModelledZooKeeper zooKeeper;
    private final List<ModelledVenue> venues = new ArrayList<>();
    private final ModelledClient feed;
    private final ModelledClient desk;
    private final ModelledClient secondDesk;
    private final SecondPerson secondPerson;
    private final SeededMarket market;
    private final RandomOperator operator;
    private final List<ModelledProcess> gateways = new ArrayList<>();
    private final SplittableRandom twinRandom;
    private final @Nullable Upgrade upgrade;
    private @Nullable Twin twin;
    private @Nullable DiskReporter disks;
    private long desks;
    private boolean isMarketOpen = true;

    public World(WorldSettings settings, long seed, Path directory, ClusterObserver observer) throws IOException {
        this.settings = settings;
        markets = settings.markets();
        time = new VirtualTime(settings.startNs());
        troubles = new Troubles(time, markets);
        final SplittableRandom random = new SplittableRandom(seed);
        points = new FailPoints(random.split());
        cluster = new ModelledCluster(time, random.split(), settings.cluster(), network, observer);
        zooKeeper = new ModelledZooKeeper(time, network);
        for (int index = 0; index < markets.exchanges().size(); index++) {
            venues.add(ModelledVenue.open(time, seed, directory, settings, index));
        }
        feed = ModelledClient.feed(time, FEED_SOURCE, cluster.newSession(Node.FEED, "FEED:feed"));
        desk = newDesk();
        secondDesk = ModelledClient.desk(time, SECOND_SOURCE, 1, cluster.newSession(Node.OPERATOR, "OPERATOR:second"));
        secondPerson = new SecondPerson(time, secondDesk, this::engine);
        market = new SeededMarket(
                time,
                random.split(),
                venues.stream().map(each -> each.exchange().marketData()).toList(),
                feed,
                settings);
        operator = newOperator(random.split(), desk);
        twinRandom = random.split();
        final ModelledGateway.Surroundings around = new ModelledGateway.Surroundings(
                time,
                network,
                points,
                IntStream.range(0, markets.accounts().size())
                        .mapToObj(this::route)
                        .toList(),
                settings.hasPositions(),
                account -> {
                    throw new IllegalStateException(
                            "the simulation creates elections for each process, not for the whole cell");
                });
        for (int id = 1; id <= settings.gateways(); id++) {
            gateways.add(new ModelledProcess(id, around, cluster, zooKeeper, random.split(), directory));
        }
        upgrade = settings.isUpgradable() ? newUpgrade() : null;
    }

    private ModelledGateway.Route route(int accountId) {
        final TradedMarket any = markets.ofAccount(accountId).getFirst();
        return new ModelledGateway.Route(any.venue(), venue(any).handlers(), Node.venue(any.exchangeIndex()));
    }

    private Upgrade newUpgrade() {
        final ModelledSession session = cluster.newSession(Node.OPERATOR, "OPERATOR:operator");
        return new Upgrade(cluster, time, ModelledClient.desk(time, UPGRADE_SOURCE, 1, session), settings.firstLevel());
    }

    private ModelledClient newDesk() {
        desks++;
        return ModelledClient.desk(
                time, OPERATOR_SOURCE, desks, cluster.newSession(Node.OPERATOR, "OPERATOR:operator"));
    }

    private RandomOperator newOperator(SplittableRandom chance, Voice voice) {
        return new RandomOperator(time, chance, voice, this::engine, market, settings.actsPerSecond());
    }

    /** Puts the derivatives account into hedge mode. To be called before {@link #start}. */
    public void hedge() {
        market.hedge();
        venue().hedge();
    }

    /** Gateways then also book what was traded outside Lockstep while none of them ran. To be called before {@link #start}. */
    public void useBookmarks() {
        gateways.forEach(ModelledProcess::useBookmarks);
    }

    public Harness harness() {
        return settings.rules().harness();
    }

    /** Turns backstops on, at a venue whose dead-man switch would cancel them. */
    public void useBackstops(long distancePpm) {
        prepareForBackstops();
        desk.say(desk.begin(new RiskLimitSetEncoder())
                .scopeKind(Scope.TOTAL)
                .limitKind(RiskLimit.BACKSTOP_PPM)
                .value(distancePpm));
    }

    public void prepareForBackstops() {
        market.tradeOnJumps();
        venues.forEach(each -> each.exchange().orderRequests().cancelAlgosOnCountdown());
    }

    /** Until the gateways trade. Nothing goes wrong so far. */
    public void start() throws IOException {
        final long untilNs = time.nowNs() + STARTED_WITHIN_NS;
        isMarketOpen = false;
        while (!feed.writer().isStarted() || !desk.writer().isStarted()) {
            tickBefore(untilNs);
        }
        TradedWorld.list(markets, feed);
        if (settings.rules().hasFeeCoin()) {
            FeeCoin.list(markets, feed);
            venue().exchange().payFeesIn(venue().exchange().listings().all().getLast());
        }
        awaitTaken(feed, untilNs);
        TradedWorld.define(markets, desk, market.isHedged());
        awaitTaken(desk, untilNs);
        isMarketOpen = true;
        market.open();
        while (!isCalm() || (upgrade != null && !upgrade.isReady())) {
            tickBefore(untilNs);
        }
    }

    private void awaitTaken(ModelledClient client, long untilNs) throws IOException {
        while (client.writer().acknowledged() < client.writer().lastSequence()) {
            tickBefore(untilNs);
        }
    }

    private void tickBefore(long untilNs) throws IOException {
        tick();
        if (time.nowNs() > untilNs) {
            throw new IllegalStateException("the simulated cell did not start trading: " + condition());
        }
    }

    /** Time goes on a little. */
    public void tick() throws IOException {
        time.advance(settings.tickNs());
        venues.forEach(ModelledVenue::poll);
        cluster.poll();
        zooKeeper.poll();
        if (isMarketOpen) {
            market.poll();
        }
        feed.poll();
        desk.poll();
        secondDesk.poll();
        secondPerson.poll();
        if (twin != null) {
            twin.operator.poll(settings.tickNs());
            twin.desk.poll();
        }
        if (disks != null) {
            disks.poll();
        }
        if (upgrade != null) {
            upgrade.poll();
        }
        for (final ModelledProcess gateway : gateways) {
            gateway.poll();
        }
        if (time.nowNs() % VirtualTime.SECOND == 0) {
            troubles.poll(this::isCalm);
        }
    }

    public void pass(long ns) throws IOException {
        final long untilNs = time.nowNs() + ns;
        while (time.nowNs() < untilNs) {
            tick();
        }
    }

    /** How much room the members have on their disks, as they say. */
    public void setDisks(DiskSpace space) {
        if (disks == null) {
            disks = new DiskReporter(cluster, time);
        }
        disks.disk(space);
    }

    /** The operator's commands come from a second process as well, which writes as the same source. */
    public void openTwin() {
        closeTwin();
        final ModelledClient second = newDesk();
        twin = new Twin(second, newOperator(twinRandom.split(), second));
    }

    public void closeTwin() {
        if (twin != null) {
            twin.desk.die();
            twin = null;
        }
    }

    public WorldSettings settings() {
        return settings;
    }

    public VirtualTime time() {
        return time;
    }

    public Network network() {
        return network;
    }

    public FailPoints points() {
        return points;
    }

    public ModelledCluster cluster() {
        return cluster;
    }

    public ModelledZooKeeper zooKeeper() {
        return zooKeeper;
    }

    public Troubles troubles() {
        return troubles;
    }

    public Markets markets() {
        return markets;
    }

    /** The first exchange. */
    public ModelledVenue venue() {
        return venues.getFirst();
    }

    public ModelledVenue venue(TradedMarket of) {
        return venues.get(of.exchangeIndex());
    }

    public List<ModelledVenue> venues() {
        return venues;
    }

    /** Empty where the members have the newest build from the beginning. */
    public Optional<Upgrade> upgrade() {
        return Optional.ofNullable(upgrade);
    }

    public RandomOperator operator() {
        return operator;
    }

    /** The operator's, for what is not at random. */
    public Voice desk() {
        return desk;
    }

    public SeededMarket market() {
        return market;
    }

    List<ModelledClient> clients() {
        return List.of(feed, desk, secondDesk);
    }

    /** Each gateway, as its process has it. */
    List<ModelledProcess> processes() {
        return gateways;
    }

    /** An engine that has applied all that any has. */
    public EngineState engine() {
        return cluster.engine();
    }

    public int gateways() {
        return gateways.size();
    }

    /** @param gateway from 0 */
    public void killGateway(int gateway) throws IOException {
        gateways.get(gateway).die("killed");
    }

    /**
     * Shuts all gateways down gracefully, the standby first. They start again by themselves.
     *
     * @param delayNs for which the venue's responses are held up
     * @return their warnings
     */
    public List<String> shutDownGateways(long delayNs) throws IOException {
        final List<String> warnings = new ArrayList<>();
        for (ModelledProcess process : gateways.reversed()) {
            warnings.addAll(process.shutDown(delayNs, this::tickUnchecked));
        }
        return warnings;
    }

    private void tickUnchecked() {
        try {
            tick();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void killGatewayForEver(int gateway) throws IOException {
        gateways.get(gateway).dieForEver();
    }

    public void putToSleep(int gateway, long ns) {
        gateways.get(gateway).sleep(time.nowNs() + ns);
    }

    public void setGatewayClock(int gateway, long offsetNs) {
        gateways.get(gateway).setClock(offsetNs);
    }

    public long outboxResumes() {
        return gateways.stream().mapToLong(ModelledProcess::resumes).sum();
    }

    /** Whether each account has a gateway that trades, with nothing in doubt. */
    public boolean isCalm() {
        return IntStream.range(0, markets.accounts().size()).allMatch(this::isCalm);
    }

    private boolean isCalm(int account) {
        return gateways.stream()
                .map(ModelledProcess::gateway)
                .anyMatch(gateway -> gateway != null && gateway.isCalm(account));
    }

    /** Whether, besides, no order is open, and all that was said is in the log. */
    public boolean isQuiet() {
        return cluster.isUpToDate()
                && engine().orders().openCount() == 0
                && engine().orders().backstopCount() == 0
                && isCalm()
                && isAnswered();
    }

    /** Whether all of the operator's commands are in the log. */
    public boolean isAnswered() {
        return desk.writer().acknowledged() == desk.writer().lastSequence();
    }

    /** Once all that the operator has said is in the log. @return whether trading goes on, which is said until it does */
    public boolean resumeTrading() {
        return isAnswered() && operator.resumeTrading();
    }

    /** What a client was told to be taken must be in the log. */
    public void checkAcknowledged(TakenInputs log, ClusterObserver told) {
        final List<ModelledClient> clients = new ArrayList<>(clients());
        if (twin != null) {
            clients.add(twin.desk);
        }
        clients.forEach(client -> client.checkAcknowledged(log, told));
        final List<LogWriter> writers = new ArrayList<>();
        clients.forEach(client -> writers.add(client.writer()));
        for (final ModelledProcess process : gateways) {
            final ModelledGateway gateway = process.gateway();
            if (gateway != null) {
                writers.add(gateway.writer());
            }
        }
        for (final LogWriter writer : writers) {
            final long has = log.last(writer.sourceId());
            if (writer.isStarted() && writer.acknowledged() > has) {
                told.onViolation(
                        Checker.ACKNOWLEDGED,
                        "source " + writer.sourceId() + " was told of " + writer.acknowledged() + ", and the log has "
                                + has);
            }
        }
    }

    /** For people: where everything stands. */
    public String condition() {
        final StringBuilder text = new StringBuilder();
        cluster.describe(text);
        text.append("the desk has answers up to ")
                .append(desk.writer().acknowledged())
                .append(" of ")
                .append(desk.writer().lastSequence())
                .append(desk.writer().hasRoom(1) ? "; " : ", and no room; ");
        for (final ModelledProcess process : gateways) {
            final ModelledGateway gateway = process.gateway();
            text.append(gateway == null ? "no gateway; " : gateway.condition());
        }
        final var orders = engine().orders();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            text.append("order ")
                    .append(order.orderId())
                    .append('/')
                    .append(order.attempt().number())
                    .append(" of shard ")
                    .append(order.shard().shardId())
                    .append(' ')
                    .append(order.attempt().state())
                    .append(", cancel ")
                    .append(order.attempt().cancelRequest())
                    .append("; ");
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        for (final ModelledProcess gateway : gateways) {
            gateway.die("at the end");
        }
        for (final ModelledVenue venue : venues) {
            venue.close();
        }
    }
}

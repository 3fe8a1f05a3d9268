package io.lockstep.simulation.world;

import com.typesafe.config.Config;
import io.lockstep.cell.Harness;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.gatewayegress.GracefulShutdown;
import io.lockstep.gatewayegress.account.AccountGateway;
import io.lockstep.gatewayegress.account.AccountSettings;
import io.lockstep.gatewayegress.account.AccountShutdown;
import io.lockstep.gatewayegress.account.AccountWatch;
import io.lockstep.gatewayegress.account.GatewayStatistics;
import io.lockstep.gatewayegress.discovery.Election;
import io.lockstep.gatewayegress.outbox.OutboxReader;
import io.lockstep.gatewayegress.outbox.SendJournal;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.risk.GateLimits;
import io.lockstep.gatewayegress.risk.KillFiles;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.LogWriter;
import io.lockstep.venue.server.VenueHandlers;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/** A gateway's parts as its process has them, from its start to its death; what outlives it is its journal. */
public final class ModelledGateway implements ClusterLink.Listener {
    public static final int CELL = 1;

    /** Of the venue's dead-man switch: shorter than the longest pause. */
    public static final long COUNTDOWN_NS =
            accountSettings(Harness.POSITION_WORLD).countdownNs();

    /**
     * Who it is, and where.
     *
     * @param id of the gateway, from 1
     * @param directory where its journal is
     * @param clockNs the machine's, which may be wrong
     * @param killFiles those that exist; polling real files would take a fifth of a run
     */
    public record Place(int id, Node node, Path directory, LongSupplier clockNs, int boots, Set<Path> killFiles) {
        public Place(int id, Node node, Path directory, LongSupplier clockNs) {
            this(id, node, directory, clockNs, 1, new HashSet<>());
        }

        Place rebooted() {
            return new Place(id, node, directory, clockNs, boots + 1, killFiles);
        }

        Path journal() {
            return directory.resolve("sent-" + id + ".journal");
        }
    }

    /** The way to an account's exchange. */
    public record Route(Venue market, VenueHandlers handlers, Node node) {}

    /** What it finds around it. */
    public record Surroundings(
            VirtualTime time,
            Network network,
            FailPoints points,
            List<Route> accounts,
            boolean reportsFunds,
            IntFunction<Election> elections) {}

    private static final int FIRST_SOURCE = 10;
    private static final int WINDOW = 1 << 20;
    private static final GateLimits NO_LIMITS =
            new GateLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE, 20);
    private static final long ANSWER_TIMEOUT_NS = 2 * VirtualTime.SECOND;
    private static final long CLOCK_DIFFERENCE_NS = VirtualTime.SECOND / 2;

    private static final AccountSettings ACCOUNT = accountSettings(Harness.POSITION_WORLD);

    private static final int HALF_A_RECORD = 12;

    private record Account(Election election, OutboxReader outbox, AccountGateway gateway) {}

    private final Place place;
    private final Surroundings around;
    private final ClusterEnd end;
    private final SendJournal journal;
    private final LogWriter writer;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<Account> accounts = new ArrayList<>();
    private final List<AccountWatch> watches = new ArrayList<>();
    private final List<ModelledWire> wires = new ArrayList<>();
    private boolean isClosing;

    /** Starts it. */
    public ModelledGateway(Place place, Surroundings around, SplittableRandom random, ClusterEnd end)
            throws IOException {
        this.place = place;
        this.around = around;
        this.end = end;
        writer = new LogWriter(FIRST_SOURCE + place.id, random.nextLong(), WINDOW);
        journal = new SendJournal(place.directory, place.id, place.clockNs, "boot-" + place.boots);
        for (int account = 0; account < around.accounts.size(); account++) {
            accounts.add(open(account, random.split()));
        }
    }

    private Account open(int account, SplittableRandom random) {
        final AssetRiskGate gate = new AssetRiskGate(
                new KillFiles(place.directory.resolve("kill"), account, place.killFiles::contains), NO_LIMITS);
        final io.lockstep.codecs.outbox.Venue market = io.lockstep.codecs.outbox.Venue.valueOf(
                around.accounts.get(account).market().name());
        final AccountGateway gateway = new AccountGateway(
                account,
                place.id,
                ACCOUNT,
                journal,
                gate,
                writer,
                new GatewayStatistics(),
                listener -> VenueAdapter.of(market)
                        .openSession(
                                new SessionSettings(market, CELL, ANSWER_TIMEOUT_NS, CLOCK_DIFFERENCE_NS, false, false),
                                VenueKey.unsigned(TradedWorld.apiKey(market)),
                                session -> wire(around.accounts.get(account), session, random),
                                WireJournal.NONE,
                                listener));
        if (around.reportsFunds) {
            gateway.reportFunds();
        }
        final Election election = around.elections.apply(account);
        return new Account(
                election,
                new OutboxReader(account, place.id, VenueEnvironment.PAPER, election, writer, gateway),
                gateway);
    }

    private ModelledWire wire(Route route, VenueWire.Listener session, SplittableRandom random) {
        final ModelledWire wire = new ModelledWire(
                route.handlers,
                route.node,
                around.network,
                place.node,
                around.time,
                place.clockNs,
                random,
                around.points,
                session);
        wires.add(wire);
        return wire;
    }

    /** Keeps the read position in the log and watches each account, as a gateway process does. */
    void useBookmarks() {
        accounts.forEach(account -> watches.add(account.gateway.watch()));
    }

    LogWriter writer() {
        return writer;
    }

    /** What it has on the way to the venue goes on, whether it sleeps or not. */
    public void carry() {
        wires.forEach(wire -> wire.carry());
    }

    /** One round of its loop, as the process has it. */
    public void poll() {
        final long nowNs = place.clockNs.getAsLong();
        wires.forEach(wire -> wire.poll());
        end.poll(this);
        writer.poll(nowNs, this::offer);
        for (final Account account : accounts) {
            if (!isClosing || account.outbox.epoch() != 0) {
                account.election.poll(nowNs, writer.isConnected() && account.gateway.isConnected());
                account.outbox.onTimer(nowNs);
            }
            account.gateway.poll(nowNs);
        }
        watches.forEach(watch -> watch.poll(nowNs));
    }

    private boolean offer(DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        final boolean isReport = header.templateId() == ExecutionReportDecoder.TEMPLATE_ID;
        if (isReport) {
            around.points.at(FailPoint.BEFORE_REPORT);
        }
        final boolean isTaken = end.offer(buffer, offset, length);
        if (isReport && isTaken) {
            around.points.at(FailPoint.AFTER_REPORT);
        }
        return isTaken;
    }

    @Override
    public void onSessionOpened() {
        final long nowNs = place.clockNs.getAsLong();
        writer.onSessionOpened(nowNs);
        accounts.forEach(account -> account.outbox.onSessionOpened(nowNs));
    }

    @Override
    public void onSessionLost() {
        writer.onSessionLost();
    }

    @Override
    public void onNewLeader(int memberId) {
        final long nowNs = place.clockNs.getAsLong();
        writer.onNewLeader(nowNs);
        accounts.forEach(account -> account.outbox.onNewLeader(nowNs));
    }

    @Override
    public void onMessage(DirectBuffer buffer, int offset, int length) {
        final long nowNs = place.clockNs.getAsLong();
        if (writer.onMessage(nowNs, buffer, offset)) {
            return;
        }
        header.wrap(buffer, offset);
        if (header.templateId() == PlaceOrderDecoder.TEMPLATE_ID) {
            around.points.at(FailPoint.BEFORE_JOURNAL);
        }
        for (final Account account : accounts) {
            header.wrap(buffer, offset);
            if (account.outbox.onMessage(nowNs, header, buffer, offset)) {
                return;
            }
        }
    }

    /** The steps of {@code OrderGateway.close} without a standby. Returns the warnings. */
    List<String> shutDown(Runnable tick) {
        isClosing = true;
        final GracefulShutdown shutdown = new GracefulShutdown(GracefulShutdown.Policy.CANCEL);
        accounts.stream()
                .filter(each -> each.outbox.epoch() != 0)
                .forEach(each -> shutdown.add(each.outbox.accountId(), new AccountShutdown(each.gateway), false));
        final List<String> warnings = shutdown.run(new LeaseRenewals(), tick, around.time::nowNs);
        accounts.forEach(account -> account.outbox.release());
        final long untilNs = around.time.nowNs() + VirtualTime.SECOND / 2;
        while (writer.acknowledged() < writer.lastSequence() && around.time.nowNs() < untilNs) {
            tick.run();
        }
        return warnings;
    }

    private final class LeaseRenewals implements GracefulShutdown.Engine {
        private long lastSequence;

        @Override
        public void renewLeases() {
            accounts.forEach(account -> account.outbox.renewNow());
            lastSequence = writer.lastSequence();
        }

        @Override
        public boolean hasResponded() {
            return !writer.isConnected() || writer.acknowledged() >= lastSequence;
        }
    }

    /** Its process ends in good order: leases are given back. */
    void release() {
        isClosing = true;
        accounts.forEach(account -> account.outbox.release());
        poll();
    }

    /** Whether it trades for an account, and nothing there is in doubt. */
    public boolean isCalm(int account) {
        final AccountGateway of = accounts.get(account).gateway;
        return of.isTrading() && of.inDoubt() == 0;
    }

    /** How often it had to ask for outbox entries again. */
    public long resumes() {
        return accounts.stream().mapToLong(account -> account.outbox.resumes()).sum();
    }

    /** For people: where each account stands. */
    public String condition() {
        final StringBuilder text =
                new StringBuilder("gateway " + place.id + (writer.isConnected() ? "" : ", not connected") + ": ");
        accounts.forEach(account -> text.append(account.gateway.isTrading() ? "trading" : "not trading")
                .append(", epoch ")
                .append(account.outbox.epoch())
                .append(account.election.isElected() ? ", elected" : "")
                .append(", in doubt ")
                .append(account.gateway.inDoubt())
                .append(", venue ")
                .append(account.gateway.venueFigures(place.clockNs.getAsLong()))
                .append("; "));
        return text.toString();
    }

    /** The process is gone. */
    public void die(String where) throws IOException {
        wires.forEach(wire -> wire.die());
        journal.close();
        if (where.equals(FailPoint.IN_JOURNAL.name())) {
            try (FileChannel file = FileChannel.open(place.journal(), StandardOpenOption.WRITE)) {
                file.truncate(file.size() - HALF_A_RECORD);
            }
        }
    }

    public static AccountSettings accountSettings(Harness harness) {
        final Config gateway = harness.section("gateway");
        return new AccountSettings(
                CELL,
                gateway.getDuration("absence-margin").toNanos(),
                gateway.getDuration("dead-man-switch").toNanos(),
                gateway.getDuration("open-orders-every").toNanos(),
                gateway.getString("foreign-orders").equals("HALT"));
    }
}

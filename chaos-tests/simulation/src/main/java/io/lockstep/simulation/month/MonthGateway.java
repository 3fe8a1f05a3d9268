package io.lockstep.simulation.month;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.GracefulShutdown;
import io.lockstep.gatewayegress.account.AccountGateway;
import io.lockstep.gatewayegress.account.AccountSettings;
import io.lockstep.gatewayegress.account.AccountShutdown;
import io.lockstep.gatewayegress.account.AccountWatch;
import io.lockstep.gatewayegress.account.GatewayStatistics;
import io.lockstep.gatewayegress.discovery.Election;
import io.lockstep.gatewayegress.discovery.WhileConnected;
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
import io.lockstep.simulation.world.ModelledGateway;
import io.lockstep.simulation.world.ModelledWire;
import io.lockstep.simulation.world.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A gateway process for one account, with the default settings. */
final class MonthGateway {
    private static final long SECOND = VirtualTime.SECOND;
    private static final AccountSettings SETTINGS = ModelledGateway.accountSettings(Harness.SIMULATION);

    final AccountGateway account;
    private final int accountId;
    private final VirtualTime time;
    private final MonthLog.Session session;
    private final SendJournal journal;
    private final AccountWatch watch;
    private final Election election;
    private final OutboxReader outbox;
    private final List<ModelledWire> wires = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    MonthGateway(int accountId, int id, VirtualTime time, MonthLog log, StrictExchange exchange, Path directory)
            throws IOException {
        this.accountId = accountId;
        this.time = time;
        session = log.open("GATEWAY:gateway-" + id, 10 + id);
        journal = new SendJournal(directory, id, time::nowNs, "boot");
        final Venue market = Venue.valueOf(exchange.market.name());
        final VenueWire.Opener opener = listener -> {
            wires.add(ModelledWire.reliable(exchange.handlers, time, new SplittableRandom(id), listener));
            wires.getLast().damage = text -> exchange.damage.apply(text);
            return wires.getLast();
        };
        final SessionSettings settings = new SessionSettings(market, 1, 2 * SECOND, SECOND / 2, true, false);
        account = new AccountGateway(
                accountId,
                id,
                SETTINGS,
                journal,
                new AssetRiskGate(KillFiles.none(accountId), new GateLimits(500, 10_000, Long.MAX_VALUE, 20)),
                session.writer,
                new GatewayStatistics(),
                listener -> VenueAdapter.of(market)
                        .openSession(
                                settings, VenueKey.unsigned(StrictExchange.KEY), opener, WireJournal.NONE, listener));
        account.reportFunds();
        watch = account.watch();
        election = new WhileConnected(Election.ALWAYS, account::isConnected);
        outbox = new OutboxReader(accountId, id, VenueEnvironment.PAPER, election, session.writer, account);
    }

    void sendRequests() {
        wires.forEach(ModelledWire::carry);
    }

    void receiveResponses() {
        wires.forEach(ModelledWire::poll);
    }

    void poll() {
        final long nowNs = time.nowNs();
        election.poll(nowNs, account.isConnected());
        outbox.onTimer(nowNs);
        account.poll(nowNs);
        watch.poll(nowNs);
        session.poll(message -> outbox.onMessage(nowNs, header.wrap(message, 0), message, 0));
    }

    /** The steps of a process at SIGTERM. Returns its warnings. */
    List<String> shutDown(GracefulShutdown.Policy policy, Runnable tick) {
        final GracefulShutdown shutdown = new GracefulShutdown(policy);
        shutdown.add(accountId, new AccountShutdown(account), false);
        final GracefulShutdown.Engine engine = new GracefulShutdown.Engine() {
            @Override
            public void renewLeases() {
                outbox.renewNow();
            }

            @Override
            public boolean hasResponded() {
                return session.writer.acknowledged() >= session.writer.lastSequence();
            }
        };
        final List<String> warnings = shutdown.run(engine, tick, time::nowNs);
        outbox.release();
        session.flush();
        sendRequests();
        return warnings;
    }

    void kill() throws IOException {
        wires.forEach(ModelledWire::die);
        session.close();
        journal.close();
    }
}

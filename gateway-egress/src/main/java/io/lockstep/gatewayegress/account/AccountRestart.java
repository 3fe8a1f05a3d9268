package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.process.log.LogWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** An account's state that survives a gateway's restart, besides the send journal. */
public final class AccountRestart {
    private final AccountGateway gateway;
    private final LogWriter writer;
    private final Map<Integer, VenueShard> shards;
    private final StoredTrip trip;
    private final StoredShards storedShards;
    private final OrphanedOrders orphans;
    private int storedCount;

    public AccountRestart(AccountGateway gateway, AssetRiskGate gate, LogWriter writer, Path directory)
            throws IOException {
        final AccountParts parts = gateway.parts();
        final String name = "account-" + parts.accountId();
        this.gateway = gateway;
        this.writer = writer;
        shards = parts.shards();
        trip = new StoredTrip(directory.resolve(name + ".tripped"), gate, parts.sender(), writer);
        storedShards = new StoredShards(directory.resolve(name + ".shards"));
        orphans = new OrphanedOrders(parts.cell(), gate.killFiles(), parts.session(), storedShards.read());
    }

    /** To be called after each poll of the gateway. */
    public void poll(long nowNs) {
        trip.poll(gateway.hasLease());
        if (shards.isEmpty()) {
            orphans.poll(nowNs, writer.isConnected());
        } else if (shards.size() != storedCount) {
            storedCount = shards.size();
            storedShards.write(shards.values());
        }
    }
}

package io.lockstep.gatewayegress.discovery;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Gives an account's lease up after 10 s without a venue connection, until there is one again. The engine then shows that the stops
 * cannot work, and another gateway may take over. It requests no lease without a connection, because the engine would then start
 * slices that this account cannot hedge.
 */
public final class WhileConnected implements Election {
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(10);

    private final Election election;
    private final BooleanSupplier isConnected;
    private long connectedNs;
    private boolean isCutOff;

    public WhileConnected(Election election, BooleanSupplier isConnected) {
        this.election = election;
        this.isConnected = isConnected;
    }

    @Override
    public void poll(long nowNs, boolean isFit) {
        if (connectedNs == 0 || isConnected.getAsBoolean()) {
            connectedNs = nowNs;
        }
        isCutOff = nowNs - connectedNs > GRACE_NS;
        election.poll(nowNs, isFit);
    }

    @Override
    public boolean isElected() {
        return election.isElected();
    }

    @Override
    public boolean mayAsk() {
        return isConnected.getAsBoolean() && election.mayAsk();
    }

    @Override
    public boolean mustYield() {
        return isCutOff || election.mustYield();
    }

    @Override
    public boolean hasStandby() {
        return election.hasStandby();
    }

    @Override
    public void close() {
        election.close();
    }
}

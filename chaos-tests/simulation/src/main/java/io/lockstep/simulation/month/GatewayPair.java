package io.lockstep.simulation.month;

import io.lockstep.simulation.world.VirtualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The two gateway processes of an account, of which at most one runs. */
public final class GatewayPair {
    private final int accountId;
    private final VirtualTime time;
    private final MonthLog log;
    private final StrictExchange exchange;
    private final Path directory;
    private @Nullable MonthGateway running;
    private int number = 1;

    public GatewayPair(int accountId, VirtualTime time, MonthLog log, StrictExchange exchange, Path directory) {
        this.accountId = accountId;
        this.time = time;
        this.log = log;
        this.exchange = exchange;
        this.directory = directory;
    }

    public void start(boolean isOther) {
        kill();
        number = isOther ? 3 - number : number;
        try {
            running = new MonthGateway(accountId, 2 * accountId + number, time, log, exchange, directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void kill() {
        try {
            if (running != null) {
                running.kill();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        running = null;
    }

    MonthGateway running() {
        return Objects.requireNonNull(running);
    }

    public boolean isTrading() {
        return running != null && running.account.isTrading();
    }

    public void sendRequests() {
        if (running != null) {
            running.sendRequests();
        }
    }

    /** @param receives whether the venue's messages arrive */
    public void poll(boolean receives) {
        if (running != null) {
            if (receives) {
                running.receiveResponses();
            }
            running.poll();
        }
    }
}

package io.lockstep.connect.notify;

import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.notify.channel.Destination;
import io.lockstep.process.redundancy.Takeover;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Tests whether this instance could send on each channel, which a standby would otherwise find out only with its first alert. */
final class ChannelWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final Map<String, Takeover.Fault> faults;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** @param faults is kept up to date, by the channel's name */
    ChannelWatch(List<Destination> destinations, Map<String, Takeover.Fault> faults) {
        this.faults = faults;
        // The recipients of a channel share its server and secrets.
        destinations.stream()
                .collect(Collectors.groupingBy(Destination::channelName))
                .values()
                .forEach(recipients -> threads.execute(() -> watch(recipients.getFirst())));
    }

    private void watch(Destination destination) {
        try {
            Duration pause = Duration.ZERO;
            while (!stopped.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                pause = check(destination) ? INTERVAL : RETRY;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean check(Destination destination) throws InterruptedException {
        final String name = destination.channelName();
        try {
            destination.check();
            faults.remove(name);
            return true;
        } catch (DeliveryException e) {
            faults.put(
                    name,
                    new Takeover.Fault(
                            "cannot use the channel " + name + ": " + e.getMessage(),
                            "Correct its machine's access to that service, or the secret. Check it there with lockstep notify test --channel "
                                    + name + "."));
            return false;
        }
    }

    @Override
    public void close() {
        stopped.countDown();
        threads.shutdownNow();
    }
}

package io.lockstep.process.log;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.driver.PacketCheck;
import io.lockstep.process.wake.Bell;
import io.lockstep.process.wake.SocketSleeper;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/**
 * A gateway's own media driver without a thread: the gateway's loop drives it, and sleeps until a packet arrives or another
 * thread of the process rings.
 */
public final class LoopDriver implements AutoCloseable {
    private final MediaDriver driver;
    private final SocketSleeper sleeper;

    private LoopDriver(MediaDriver driver, SocketSleeper sleeper) {
        this.driver = driver;
        this.sleeper = sleeper;
    }

    public static LoopDriver launch(RuntimeDirectory runtime, Bell bell) {
        return launch(runtime, bell.socketSleeper());
    }

    /** The driver closes the sleeper. */
    public static LoopDriver launch(RuntimeDirectory runtime, SocketSleeper sleeper) {
        final MediaDriver.Context context = sleeper.listenTo(EmbeddedDriver.context(runtime), PacketCheck.NONE)
                .threadingMode(ThreadingMode.INVOKER);
        return new LoopDriver(MediaDriver.launch(context), sleeper);
    }

    /** How the loop waits between its rounds. */
    public IdleStrategy idle() {
        return sleeper;
    }

    public String directory() {
        return driver.aeronDirectoryName();
    }

    public CountersReader counters() {
        return driver.context().countersManager();
    }

    AgentInvoker invoker() {
        return driver.sharedAgentInvoker();
    }

    /** Lets another thread do something that needs the driver, and drives it meanwhile. */
    public <T> T driveWhile(Supplier<T> work) {
        final CompletableFuture<T> result = CompletableFuture.supplyAsync(
                work, task -> Thread.ofPlatform().name("driven").start(task));
        while (!result.isDone()) {
            sleeper.idle(invoker().invoke());
        }
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(driver, sleeper);
    }
}

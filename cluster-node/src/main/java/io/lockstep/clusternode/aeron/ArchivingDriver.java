package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.driver.CheckedReceiver;
import io.lockstep.process.driver.CheckedSender;
import io.lockstep.process.driver.PacketCheck;
import io.lockstep.process.wake.Bell;
import io.lockstep.process.wake.SocketSleeper;
import java.util.concurrent.ThreadFactory;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.NoOpLock;
import org.jspecify.annotations.Nullable;

/** A member's media driver and archive: on a thread each, or driven by the thread of the consensus module. */
public final class ArchivingDriver implements AutoCloseable {
    private static final int CLUSTER_ID = 0;

    private final MediaDriver driver;
    private final Archive archive;
    private final @Nullable Driven driven;
    private @Nullable AgentRunner thread;

    /** Both without threads of their own. */
    private record Driven(AgentInvoker archive, DriverTurns driver, SocketSleeper sleeper) implements Agent {
        @Override
        public int doWork() {
            return driver.takeIn() + archive.invoke();
        }

        @Override
        public String roleName() {
            return "driver-and-archive";
        }
    }

    private record DriverAlone(AgentInvoker driver) implements Agent {
        @Override
        public int doWork() {
            return driver.invoke();
        }

        @Override
        public String roleName() {
            return "driver";
        }
    }

    private ArchivingDriver(MediaDriver driver, Archive archive, @Nullable Driven driven) {
        this.driver = driver;
        this.archive = archive;
        this.driven = driven;
    }

    /**
     * Launches both.
     *
     * @param bell wakes the thread that drives them
     * @param check of what the driver receives and sends
     */
    public static ArchivingDriver launch(
            boolean hasOwnThreads,
            Bell bell,
            PacketCheck check,
            MediaDriver.Context driverContext,
            Archive.Context archiveContext) {
        if (hasOwnThreads) {
            if (driverContext.receiveChannelEndpointSupplier() == null) {
                driverContext
                        .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                                new CheckedReceiver(channel, dispatcher, status, context, check))
                        .sendChannelEndpointSupplier(
                                (channel, status, context) -> new CheckedSender(channel, status, context, check));
            }
            final MediaDriver driver = MediaDriver.launch(driverContext.threadingMode(ThreadingMode.SHARED));
            return new ArchivingDriver(
                    driver, launch(driver, archiveContext.threadingMode(ArchiveThreadingMode.SHARED)), null);
        }
        final SocketSleeper sleeper = bell.socketSleeper();
        final MediaDriver driver =
                MediaDriver.launch(sleeper.listenTo(driverContext, check).threadingMode(ThreadingMode.INVOKER));
        final DriverTurns turns = new DriverTurns(driver.sharedAgentInvoker());
        final Archive archive = launch(
                driver,
                archiveContext
                        .threadingMode(ArchiveThreadingMode.INVOKER)
                        .mediaDriverAgentInvoker(turns.invoker(archiveContext.errorHandler())));
        return new ArchivingDriver(driver, archive, new Driven(archive.invoker(), turns, sleeper));
    }

    private static Archive launch(MediaDriver driver, Archive.Context context) {
        try {
            return Archive.launch(context);
        } catch (RuntimeException e) {
            CloseHelper.quietClose(driver);
            throw e;
        }
    }

    /**
     * Has the consensus module's thread drive them, where they have none: after each of its turns, and while it waits.
     */
    public ConsensusModule.Context driveWith(ConsensusModule.Context context, EngineWakeUps engine) {
        if (driven == null) {
            return context;
        }
        final Aeron client = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .epochClock(ProcessClock::epochMs)
                .errorHandler(context.errorHandler())
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .clientLock(NoOpLock.INSTANCE)
                .clientName("consensus-module"));
        final DrivingIdle idle = new DrivingIdle(driven::doWork, driven.sleeper, context, engine);
        context.archiveContext().idleStrategy(idle);
        return context.threadFactory(closingTheArchive(context.threadFactory()))
                .aeron(client)
                .ownsAeronClient(true)
                .errorCounter(ClusterCounters.allocate(
                        client,
                        new ExpandableArrayBuffer(),
                        "Cluster Errors",
                        AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID,
                        CLUSTER_ID))
                .idleStrategySupplier(() -> idle);
    }

    /** The archive's sessions take calls from one thread alone, which must close them, too. */
    private ThreadFactory closingTheArchive(ThreadFactory threads) {
        return work -> threads.newThread(() -> {
            work.run();
            CloseHelper.quietClose(archive);
        });
    }

    /**
     * The consensus module's thread has ended, and the archive with it: another one drives the media driver, so that everybody hears
     * of the end.
     */
    public void driveOn() {
        if (driven != null && thread == null) {
            thread = new AgentRunner(
                    driven.sleeper,
                    archive.context().errorHandler(),
                    null,
                    new DriverAlone(driver.sharedAgentInvoker()));
            AgentRunner.startOnThread(thread);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(thread, archive, driver, driven == null ? null : driven.sleeper);
    }
}

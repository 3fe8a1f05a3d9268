package io.lockstep.connect.runtime;

/** One integration. It runs on its own thread, so a slow or failing connector delays no other. */
public interface Connector {
    /** The name in the status, metrics and log. */
    String name();

    /**
     * Connects, and works while {@link ConnectorState#isRunning}. After an exception it is called again, with backoff, so it must
     * close what it opened and resume from durable state.
     */
    void run(ConnectorState state) throws Exception;
}

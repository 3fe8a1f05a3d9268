package io.lockstep.connect.notify.channel;

import java.io.IOException;

/** Sends messages to one recipient. Used by one thread at a time. */
interface Channel {
    /** Returns when the service has accepted the message. Each call reloads the secrets, to allow rotation. */
    void send(Message message) throws IOException, InterruptedException;

    /** Connects to the service without sending a message or a secret. It may be called during a {@link #send}. */
    void connect() throws IOException, InterruptedException;

    /** Loads libraries without contacting the service, so that the first alert is not delayed. */
    default void warmUp() throws IOException {}
}

package io.lockstep.services;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Valkey, or Redis if Valkey is not installed, without persistence. */
public final class ValkeyServer extends Server {
    private final Path program;

    public ValkeyServer() throws IOException {
        program = Programs.require("valkey-server", "redis-server");
        super("valkey", "Ready to accept connections");
    }

    @Override
    protected List<String> command() {
        return List.of(program.toString(), "--bind", LOOPBACK, "--port", Integer.toString(port()), "--save", "");
    }

    public String url() {
        return "redis://" + LOOPBACK + ":" + port();
    }
}

package io.lockstep.services;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads and writes Kafka topics with kcat, a client that shares no code with Lockstep or Kafka's Java client. */
public final class Kcat {
    /** @param headers as {@code name=value}, separated by commas */
    public record Message(int partition, String key, String headers, String value) {}

    private static final String FIELD_SEPARATOR = "\u001f";
    private static final String RECORD_SEPARATOR = "\u001e";

    private final Path program = Programs.require("kcat");
    private final String bootstrapServers;

    public Kcat(String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    /** Returns the committed records of a topic, in order within each partition. */
    public List<Message> read(String topic) throws IOException {
        final String format = String.join(FIELD_SEPARATOR, "%p", "%k", "%h", "%s") + RECORD_SEPARATOR;
        final List<String> command =
                command(topic, "-C", "-e", "-q", "-X", "isolation.level=read_committed", "-X", "fetch.wait.max.ms=10");
        command.addAll(List.of("-f", format));
        final List<Message> messages = new ArrayList<>();
        for (final String text : Programs.run(command, "").split(RECORD_SEPARATOR)) {
            if (!text.isEmpty()) {
                final String[] fields = text.split(FIELD_SEPARATOR, 4);
                messages.add(new Message(Integer.parseInt(fields[0]), fields[1], fields[2], fields[3]));
            }
        }
        return messages;
    }

    /** Writes each line as one record to the topic's first partition. */
    public void write(String topic, List<String> lines) throws IOException {
        Programs.run(command(topic, "-P", "-p", "0"), String.join("\n", lines) + "\n");
    }

    private List<String> command(String topic, String... options) {
        final List<String> command = new ArrayList<>(List.of(program.toString(), "-b", bootstrapServers, "-t", topic));
        command.addAll(List.of(options));
        return command;
    }
}

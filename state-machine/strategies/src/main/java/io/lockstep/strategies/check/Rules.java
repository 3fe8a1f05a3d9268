package io.lockstep.strategies.check;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** What may be used of classes outside the jar: {@code rules.txt}, and {@link EngineCalls}. */
final class Rules {
    static final String ALLOWED = "";

    /** The types of the portfolio API that have a meaningful text. */
    private static final String PRINTABLE = ".*\\.(Instrument|Timeframe|Fill\\$Cause)";

    private final Map<String, String> advice = new HashMap<>();

    /** @param files a line of a later one replaces that of an earlier one */
    Rules(String... files) {
        for (final String file : files) {
            read(file);
        }
    }

    private void read(String file) {
        try (InputStream in = Objects.requireNonNull(Rules.class.getResourceAsStream(file))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(this::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(String line) {
        if (line.startsWith("+ ")) {
            advice.put(line.substring(2), ALLOWED);
        } else if (line.startsWith("- ")) {
            final int equals = line.indexOf(" = ");
            advice.put(line.substring(2, equals), line.substring(equals + 3));
        }
    }

    /**
     * Why a method or field may not be used.
     *
     * @param parameters with brackets; empty for a field
     * @return {@link #ALLOWED} where it may be
     */
    String advice(String owner, String name, String parameters, boolean isVoid) {
        if (EngineCalls.isOfEngine(owner) && !name.equals("hashCode")) {
            return EngineCalls.advice(owner, name, parameters, isVoid);
        }
        if (owner.startsWith("io.lockstep.strategyapi.")
                && (name.equals("hashCode") || (name.equals("toString") && !owner.matches(PRINTABLE)))) {
            return advice("java.lang.Object", name, parameters, isVoid);
        }
        final String member = owner + "." + name;
        String found = advice.get(member + parameters);
        if (found == null) {
            found = advice.get(member);
        }
        if (found == null) {
            found = advice.get(owner + ".*");
        }
        String parent = owner;
        while (found == null) {
            final int dot = parent.lastIndexOf('.');
            parent = dot < 0 ? "" : parent.substring(0, dot);
            found = advice.get(parent.isEmpty() ? "**" : parent + ".**");
        }
        return found;
    }
}

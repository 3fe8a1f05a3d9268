package io.lockstep.gatewayingress.command;

import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the version of a strategy in a jar. Members list their jars in their status, oldest first. A member that lacks a jar stops
 * when the log defines a strategy from it.
 */
public final class StrategyVersions {
    /** For a cell whose strategy kinds already include their versions. */
    public static final StrategyVersions NONE = new StrategyVersions(Map.of(), List.of());

    private static final char BEFORE_VERSION = '@';

    private final Map<Integer, List<String>> ofMembers;
    private final List<String> silent;

    /**
     * Takes the responses.
     *
     * @param ofMembers the versions of each member that responded
     * @param silent the others
     */
    StrategyVersions(Map<Integer, List<String>> ofMembers, List<String> silent) {
        this.ofMembers = ofMembers;
        this.silent = silent;
    }

    /** Queries the members. */
    static StrategyVersions ask(ClusterAddress cluster) {
        final Map<Integer, List<String>> answers = new TreeMap<>();
        final List<String> silent = new ArrayList<>();
        final Map<Integer, MemberStatus> statuses = StatusPages.ask(cluster);
        for (int id = 0; id < cluster.members().size(); id++) {
            final MemberStatus status = statuses.get(id);
            if (status != null && status.strategies() != null) {
                answers.put(id, status.strategies());
            } else {
                silent.add(Integer.toString(id));
            }
        }
        return new StrategyVersions(answers, silent);
    }

    /**
     * A strategy's kind for the log.
     *
     * @param kind with or without a version
     * @return the kind unchanged if no member has a jar with it
     * @throws IOException if a member lacks a jar that another has
     */
    String newest(String kind) throws IOException {
        String newest = kind;
        for (final Map.Entry<Integer, List<String>> member : ofMembers.entrySet()) {
            final String has = newest(kind, member.getValue());
            if (has != null) {
                mustHave(has, member.getKey());
                newest = newest.equals(kind) ? has : newest;
            }
        }
        return newest;
    }

    /**
     * As {@link #newest}, but also rejects a version that no member reports, because it would stop every member.
     *
     * @throws IOException if the version is not installed
     */
    String installed(String kind) throws IOException {
        final String newest = newest(kind);
        if (isOfJar(newest) && ofMembers.values().stream().noneMatch(versions -> versions.contains(newest))) {
            throw new IOException("no member reports a jar with " + newest
                    + ". Copy it into the folder strategies of each member (node.conf)");
        }
        return newest;
    }

    /** Members that did not respond. */
    List<String> silent() {
        return silent;
    }

    private static @Nullable String newest(String kind, List<String> has) {
        return has.stream()
                .filter(id -> id.equals(kind) || id.startsWith(kind + BEFORE_VERSION))
                .reduce((older, newer) -> newer)
                .orElse(null);
    }

    private void mustHave(String id, int owner) throws IOException {
        for (final Map.Entry<Integer, List<String>> member : ofMembers.entrySet()) {
            if (!member.getValue().contains(id)) {
                throw new IOException("member " + member.getKey() + " has no jar with " + id + ", but member " + owner
                        + " has one. Copy it into the folder strategies of each member (node.conf)");
            }
        }
    }

    static boolean isOfJar(String kind) {
        return kind.indexOf(BEFORE_VERSION) >= 0;
    }

    /** Whether two are the same strategy, in whatever version. */
    static boolean areVersions(String kind, String otherKind) {
        return name(kind).equals(name(otherKind));
    }

    private static String name(String kind) {
        final int end = kind.indexOf(BEFORE_VERSION);
        return end < 0 ? kind : kind.substring(0, end);
    }
}

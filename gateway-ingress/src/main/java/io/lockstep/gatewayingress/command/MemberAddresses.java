package io.lockstep.gatewayingress.command;

import io.lockstep.process.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether two {@code members} lists denote the same cluster. They do if they share one member, because an address and port
 * belong to one process. Order, letter case, host names and the notation of addresses make no difference.
 */
final class MemberAddresses {
    /** Name resolution, replaceable in tests. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** A kill must not wait for a DNS server that is down. */
    private static final long RESOLVE_TIMEOUT_SECONDS = 2;

    private final List<String> members;
    private final Resolver resolver;
    private final Map<String, CompletableFuture<List<InetAddress>>> lookups = new HashMap<>();

    MemberAddresses(List<String> members, Resolver resolver) {
        this.members = members;
        this.resolver = resolver;
    }

    boolean isSameCluster(List<String> otherMembers) {
        final List<HostPort> ours = parse(members);
        final List<HostPort> theirs = parse(otherMembers);
        if (!Collections.disjoint(ours, theirs)) {
            return true;
        }
        // All lookups start before the first is awaited, so that their timeouts overlap.
        ours.forEach(this::lookup);
        theirs.forEach(this::lookup);
        return !Collections.disjoint(resolved(ours), resolved(theirs));
    }

    private static List<HostPort> parse(List<String> members) {
        return members.stream()
                .map(member -> HostPort.parse("members", member.toLowerCase(Locale.ROOT)))
                .toList();
    }

    private Set<HostPort> resolved(List<HostPort> endpoints) {
        final Set<HostPort> resolved = new HashSet<>();
        for (HostPort endpoint : endpoints) {
            for (InetAddress address : lookup(endpoint).join()) {
                resolved.add(new HostPort(address.getHostAddress(), endpoint.port()));
            }
        }
        return resolved;
    }

    private CompletableFuture<List<InetAddress>> lookup(HostPort endpoint) {
        return lookups.computeIfAbsent(
                endpoint.host(),
                host -> CompletableFuture.supplyAsync(
                                () -> addresses(host), Thread.ofPlatform().daemon()::start)
                        .completeOnTimeout(List.of(), RESOLVE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    private List<InetAddress> addresses(String host) {
        try {
            return List.of(resolver.resolve(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }
}

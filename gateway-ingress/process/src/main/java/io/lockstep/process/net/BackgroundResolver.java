package io.lockstep.process.net;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Resolves host names off the event loop. Netty's default blocks it, so one exchange's slow DNS would stall every other connection. */
final class BackgroundResolver extends AddressResolverGroup<InetSocketAddress> {
    static final BackgroundResolver SYSTEM = new BackgroundResolver(host -> List.of(InetAddress.getAllByName(host)));

    @FunctionalInterface
    interface Lookup {
        List<InetAddress> find(String host) throws UnknownHostException;
    }

    private final Lookup lookup;

    /** A lookup would pin a virtual thread to its carrier. */
    private final Executor threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("dns").factory());

    /** Connections share a running lookup, so a host needs at most one thread. */
    private final Map<String, CompletableFuture<List<InetAddress>>> latest = new ConcurrentHashMap<>();

    BackgroundResolver(Lookup lookup) {
        this.lookup = lookup;
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
        return new InetNameResolver(executor) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> promise) {
                find(host, promise, List::getFirst);
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
                find(host, promise, all -> all);
            }
        }.asAddressResolver();
    }

    private <T> void find(String host, Promise<T> promise, Function<List<InetAddress>, T> result) {
        final InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            promise.trySuccess(result.apply(List.of(literal)));
            return;
        }
        final var _ = latest.compute(host, (_, last) -> last == null || last.isDone() ? start(host) : last)
                .handle((all, failure) ->
                        failure == null ? promise.trySuccess(result.apply(all)) : promise.tryFailure(failure));
    }

    private CompletableFuture<List<InetAddress>> start(String host) {
        final CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                found.complete(lookup.find(host));
            } catch (UnknownHostException | RuntimeException e) {
                found.completeExceptionally(e);
            }
        });
        return found;
    }
}

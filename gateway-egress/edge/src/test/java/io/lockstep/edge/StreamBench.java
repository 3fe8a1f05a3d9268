package io.lockstep.edge;

import io.lockstep.edge.http.PerMessageDeflate;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long it takes until many readers of the live stream have an event that was committed: {@code StreamBench STREAMS
 * STEPS_PER_SECOND SECONDS}. A played cell makes about eight events a step. With {@code plain} behind it nothing is packed.
 */
public final class StreamBench {
    private static final int LONGEST = 1 << 24;
    private static final int MEASURED = 4;
    private static final long WARM_UP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long STEP_NS = 50_000_000;
    private static final Pattern AT = Pattern.compile("\"at\":\"([0-9]+)\\.[0-9]+\",\"before\"");

    /** When which part of the log was written: up to a position, from a time of {@link System#nanoTime} on. */
    private static final ConcurrentSkipListMap<Long, Long> WRITTEN = new ConcurrentSkipListMap<>();

    private StreamBench() {}

    /** One client. Most only take what comes; some look at it. */
    private static final class Reader extends SimpleChannelInboundHandler<Object> {
        private final WebSocketClientHandshaker handshaker;
        private final boolean isMeasured;
        private final List<Long> latenciesNs = new ArrayList<>();
        private long bytes;

        private Reader(WebSocketClientHandshaker handshaker, boolean isMeasured) {
            this.handshaker = handshaker;
            this.isMeasured = isMeasured;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            handshaker.handshake(context.channel());
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (message instanceof FullHttpResponse response) {
                handshaker.finishHandshake(context.channel(), response);
                for (final String channel : List.of("orders", "fills", "positions", "journal")) {
                    context.writeAndFlush(new TextWebSocketFrame("{\"subscribe\": \"" + channel + "\"}"));
                }
            } else if (message instanceof TextWebSocketFrame frame) {
                bytes += frame.content().readableBytes();
                if (isMeasured) {
                    measure(frame);
                }
            }
        }

        private void reset() {
            latenciesNs.clear();
            bytes = 0;
        }

        private void measure(TextWebSocketFrame frame) {
            final long nowNs = System.nanoTime();
            final byte[] text = frame.rsv() == 0
                    ? ByteBufUtil.getBytes(frame.content())
                    : PerMessageDeflate.decompress(frame.content(), LONGEST);
            final Matcher at = AT.matcher(new String(text, StandardCharsets.UTF_8));
            while (at.find()) {
                final Map.Entry<Long, Long> written = WRITTEN.ceilingEntry(Long.parseLong(at.group(1)));
                if (written != null) {
                    latenciesNs.add(nowNs - written.getValue());
                }
            }
        }
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        final int streams = Integer.parseInt(args[0]);
        final long periodNs = 1_000_000_000L / Integer.parseInt(args[1]);
        final long lengthNs = TimeUnit.SECONDS.toNanos(Integer.parseInt(args[2]));
        final boolean isPacked = args.length < 4;
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 3);
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        final List<Reader> readers = new ArrayList<>();
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser browser = new Browser(edge.linkFor("guest"))) {
            final String key = Browser.fields(
                            browser.send("POST", "/v1/keys", "{\"name\": \"bench\", \"rights\": \"read\"}")
                                    .body())
                    .get("key");
            final HttpHeaders headers = new DefaultHttpHeaders().add("Authorization", "Bearer " + key);
            if (isPacked) {
                headers.add("Sec-WebSocket-Extensions", "permessage-deflate; client_max_window_bits");
            }
            for (int i = 0; i < streams; i++) {
                readers.add(connect(group, browser.stream(), headers, i < MEASURED));
            }
            run(cell, periodNs, WARM_UP_NS);
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            group.submit(() -> readers.forEach(Reader::reset)).await();
            final long busyNs = busyNs(edge);
            run(cell, periodNs, lengthNs);
            System.out.printf(
                    "the event loop is busy for %d%% of the time%n", (busyNs(edge) - busyNs) * 100 / lengthNs);
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            print(readers, lengthNs);
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    /** How long the edge's own thread has worked for its connections. */
    private static long busyNs(Edge edge) throws InterruptedException {
        final long[] ns = new long[1];
        edge.loop()
                .submit(() -> ns[0] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime())
                .await();
        return ns[0];
    }

    private static Reader connect(EventLoopGroup group, URI stream, HttpHeaders headers, boolean isMeasured) {
        final Reader reader = new Reader(
                WebSocketClientHandshakerFactory.newHandshaker(
                        stream, WebSocketVersion.V13, null, true, headers, LONGEST),
                isMeasured);
        new Bootstrap()
                .group(group)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(LONGEST), reader);
                    }
                })
                .connect(stream.getHost(), stream.getPort())
                .syncUninterruptibly();
        return reader;
    }

    private static void run(PlayCell cell, long periodNs, long lengthNs) {
        final long startNs = System.nanoTime();
        for (long dueNs = startNs; dueNs < startNs + lengthNs; dueNs += periodNs) {
            while (System.nanoTime() < dueNs) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            final long nowNs = System.nanoTime();
            WRITTEN.put(Long.MAX_VALUE, nowNs);
            cell.tick(cell.nowNs() + STEP_NS);
            WRITTEN.put(cell.ask(host -> host.position()), nowNs);
        }
    }

    private static void print(List<Reader> readers, long lengthNs) {
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(lengthNs);
        final long[] all = readers.stream()
                .flatMap(reader -> reader.latenciesNs.stream())
                .mapToLong(Long::longValue)
                .toArray();
        Arrays.sort(all);
        System.out.printf(
                "%d streams, %,d events/s each, %,d kB/s each: p50 %.1f ms, p99 %.1f ms, max %.1f ms%n",
                readers.size(),
                all.length / MEASURED / seconds,
                readers.getLast().bytes / seconds / 1_000,
                all[all.length / 2] / 1e6,
                all[all.length * 99 / 100] / 1e6,
                all[all.length - 1] / 1e6);
    }
}

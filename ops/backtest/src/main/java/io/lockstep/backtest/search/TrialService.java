package io.lockstep.backtest.search;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.archivetools.grid.Cores;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.Plan;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Runs the trials of an optimiser in another process, on a market that is read once. A request is a line with a JSON array of
 * parameter sets, which run in parallel. The response is a line with the array of their results.
 */
public final class TrialService {
    private static final ObjectMapper JSON = new ObjectMapper();

    private TrialService() {}

    /** Returns when the optimiser closes its Unix domain socket. */
    public static void serve(
            Path address, PastMarket market, Plan plan, Backtest.Span span, Function<Result, String> toJson)
            throws IOException {
        try (SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(address));
                StepCache cache = new StepCache(market, span.toNs())) {
            final PastMarket cached = new CachedMarket(market, cache);
            final BufferedReader in = new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8));
            final Writer out = Channels.newWriter(socket, StandardCharsets.UTF_8);
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                final List<Map<String, String>> trials = JSON.readValue(line, new TypeReference<>() {});
                final Cores.Work<String> backtest = (number, _) -> toJson.apply(
                        Backtest.play(cached, List.of(plan.with(trials.get(number))), span, _ -> {}, (_, _, _) -> {})
                                .getFirst());
                final int threads = Cores.threads(trials.size(), Search.BYTES_EACH);
                out.write(
                        "[" + String.join(",", Cores.share(trials.size(), threads, 1, backtest, (_, _) -> {})) + "]\n");
                out.flush();
            }
        }
    }
}

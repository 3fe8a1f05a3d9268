package io.lockstep.chaostests.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Runs a parameter search as the chart's indexed Job, and compares the merged result with that of a single process. */
final class SplitSearch {
    private static final String CANDLES = "BTCUSDT-1m.csv";
    private static final List<String> OPTIONS =
            List.of("--strategy=momentum", "--set=threshold=1bp..6bp..1bp", "--no-progress");

    private SplitSearch() {}

    static void check(KubernetesNode node, ChartRelease release, Path directory) throws IOException {
        node.apply("""
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: market-data},
             spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            """);
        node.kubectl("wait pvc market-data --for=jsonpath={.status.phase}=Bound --timeout=60s");
        final Path volume = node.volume("market-data");
        Files.write(volume.resolve(CANDLES), candles());

        final String arguments = String.join(",", OPTIONS) + ",--source=" + CANDLES;
        release.helm(
                "install",
                "sweep",
                "--set=search.claim=market-data,search.parts=2,search.arguments={" + arguments + "}");
        final List<String> whole = new ArrayList<>(List.of("backtest"));
        whole.addAll(OPTIONS);
        whole.addAll(List.of("--source=" + volume.resolve(CANDLES), "--report=" + directory));
        release.lockstep(whole.toArray(String[]::new));
        node.kubectl("wait job sweep-parts sweep-merge --for=condition=Complete --timeout=180s");

        final Path merged = volume.resolve("searches/sweep/report/search.csv");
        if (Files.mismatch(merged, directory.resolve("search.csv")) >= 0) {
            throw new IOException("the merged search " + merged + " differs from the unsplit one in " + directory);
        }
    }

    private static List<String> candles() {
        final List<String> lines = new ArrayList<>(List.of("time,open,high,low,close,volume"));
        for (int minute = 0; minute < 300; minute++) {
            final Instant time = Instant.parse("2025-01-01T00:00:00Z").plus(Duration.ofMinutes(minute));
            final long open = price(minute);
            final long close = price(minute + 1);
            lines.add(time + "," + open + "," + Math.max(open, close) + "," + Math.min(open, close) + "," + close
                    + ",100");
        }
        return lines;
    }

    private static long price(int minute) {
        return 60_000 + Math.round(300 * Math.sin(minute / 10.0));
    }
}

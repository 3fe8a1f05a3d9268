package io.lockstep.chaostests.recovery;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;

/** Recordings for a paper venue whose prices the test decides. */
final class FlatMarket {
    private static final String SNAPSHOT = """
            $time {"lastUpdateId":$id,"E":$time,"T":$time,"bids":[["$bid","9"]],"asks":[["$bid.1","9"]]}
            """;
    private static final String FRAMES = """
            $time {"stream":"$stream@depth@0ms","data":{"e":"depthUpdate",$head,"U":$id,"u":$id,"pu":$previous,"b":[["$bid","$id"]],"a":[]}}
            $time {"stream":"$stream@bookTicker","data":{"e":"bookTicker",$head,"u":$id,"b":"$bid","B":"$id","a":"$bid.1","A":"9"}}
            $time {"stream":"$stream@trade","data":{"e":"trade",$head,"t":$id,"p":"$bid","q":"0.01","X":"MARKET","m":true}}
            """;

    private FlatMarket() {}

    /** Writes ten minutes of a perpetual's market at one price. */
    static void record(Path market, String symbol, int bid) throws IOException {
        final String stream = symbol.toLowerCase(Locale.ROOT);
        final Path path = market.resolve("usdm_" + stream + "_20260101.gz");
        Files.deleteIfExists(path); // a running venue keeps reading the old file
        try (OutputStream file = new GZIPOutputStream(Files.newOutputStream(path))) {
            final long startMs = System.currentTimeMillis();
            for (int id = 1; id <= 1_200; id++) {
                file.write(((id == 1 ? SNAPSHOT : "") + FRAMES)
                        .replace("$head", "\"E\":$time,\"T\":$time,\"s\":\"" + symbol + "\"")
                        .replace("$time", Long.toString(startMs + 500L * id))
                        .replace("$stream", stream)
                        .replace("$id", Integer.toString(id))
                        .replace("$previous", Integer.toString(id - 1))
                        .replace("$bid", Integer.toString(bid))
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}

package io.lockstep.gatewayegress.venue.contract;

import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A server with an exchange's protocol on this machine. It has one account, with the credentials below, and enough funds. */
public interface TestVenue extends AutoCloseable {
    String API_KEY = "api-key-of-the-test-account";
    String SECRET = "secret-of-the-test-account";
    String PASSPHRASE = "open sesame";

    /** The paper venue, with overrides of its settings. */
    static TestVenue paper(Path directory, String... settings) throws IOException {
        final List<String> all = new ArrayList<>(List.of(
                "port=0",
                "http-port=0",
                "data-dir=" + directory,
                "strangers=false",
                "keys=[{api-key=" + API_KEY + ",secret=" + SECRET + ",passphrase=\"" + PASSPHRASE + "\"}]"));
        all.addAll(List.of(settings));
        final VenueProcess process = new VenueProcess(VenueConfig.load(null, all));
        return new TestVenue() {
            @Override
            public int port() {
                return process.port();
            }

            @Override
            public int poll() {
                return process.poll();
            }

            @Override
            public void close() {
                process.close();
            }
        };
    }

    int port();

    /** Does one round of work on the test's thread; a server with its own thread needs none. */
    default int poll() {
        return 0;
    }

    default URI url() {
        return URI.create("http://127.0.0.1:" + port());
    }

    @Override
    void close();
}

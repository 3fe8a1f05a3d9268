package io.lockstep.venue.okx;

import com.typesafe.config.Config;
import io.lockstep.venue.FrontEnd;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.server.Face;
import io.lockstep.venue.server.ServerSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of {@code venue.conf} that only OKX's protocol uses.
 *
 * @param quoteCurrencies the currencies in which spot orders may be paid; empty means the instrument's own
 */
record OkxSettings(Passphrases passphrases, boolean hasRateLimits, List<String> quoteCurrencies)
        implements FrontEnd.Server {
    static OkxSettings of(Config config) {
        final Map<String, String> passphrases = new LinkedHashMap<>();
        for (final Config key : config.getConfigList("keys")) {
            if (key.hasPath("passphrase")) {
                passphrases.put(key.getString("api-key"), key.getString("passphrase"));
            }
        }
        return new OkxSettings(
                new Passphrases(passphrases),
                config.getBoolean("restrictions.okx-rate-limits"),
                config.getStringList("restrictions.okx-quote-currencies"));
    }

    @Override
    public Face open(PaperVenue venue, ServerSettings settings, Runnable onListener) {
        return new OkxFace(venue, settings.faults(), this, settings.restrictions(), onListener);
    }

    @Override
    public String endpoints(String hostAndPort) {
        return "OKX:   REST http://" + hostAndPort + "  requests ws://" + hostAndPort + "/ws/v5/private  streams ws://"
                + hostAndPort + "/ws/v5/public";
    }
}

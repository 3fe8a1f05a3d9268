package io.lockstep.cell;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.gatewayingress.feed.Symbols;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;

/** An HMAC secret for the cell's accounts at one of the paper venue's additional front ends: always accounts 0 and 1. */
record SharedSecret(Path file, Exchange exchange) implements VenueAccess {
    private static final int BYTES = 32;

    /** The one in this directory; made where there is none. */
    static SharedSecret in(Path directory, Exchange exchange) throws IOException {
        final SharedSecret secret = new SharedSecret(directory.resolve(exchange.name() + ".secret"), exchange);
        if (!Files.exists(secret.file)) {
            Files.createDirectories(directory);
            final byte[] random = new byte[BYTES];
            new SecureRandom().nextBytes(random);
            Files.createFile(
                    secret.file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(secret.file, HexFormat.of().formatHex(random));
            Files.setPosixFilePermissions(secret.file, PosixFilePermissions.fromString("r--------"));
        }
        return secret;
    }

    @Override
    public String venueSetting(int accounts) {
        return "keys=[" + key(exchange.spot()) + "," + key(exchange.perpetual()) + "]";
    }

    private String key(Venue venue) {
        return "{api-key=\"" + apiKey(venue) + "\",secret-file=\"" + file + "\"}";
    }

    /** Each market needs an account of its own, because the exchange has one wallet for all of them. */
    private static String apiKey(Venue venue) {
        return VenueKeyPair.API_KEY + "-" + Symbols.market(venue);
    }

    @Override
    public String gatewaySetting(int accounts) {
        return "accounts=[" + account(0, exchange.spot()) + "," + account(1, exchange.perpetual()) + "]";
    }

    private String account(int id, Venue venue) {
        return "{id=" + id + ",venue=" + venue + ",api-key=\"" + apiKey(venue) + "\",key-file=\"" + file + "\"}";
    }

    @Override
    public String feedSource(URI venue) {
        return exchange.name() + ":" + venue;
    }
}

package io.lockstep.cell;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A key of the cell's account at its paper venue: each cell has its own, so that it signs as it would elsewhere. */
record VenueKeyPair(Path privateFile, Path publicFile) implements VenueAccess {
    static final String API_KEY = "paper";
    private static final int LINE = 64;

    /** The one in this directory; made where there is none. */
    static VenueKeyPair in(Path directory) throws IOException {
        final VenueKeyPair keys = new VenueKeyPair(directory.resolve("venue.key"), directory.resolve("venue.pub"));
        if (!Files.exists(keys.privateFile())) {
            Files.createDirectories(directory);
            keys.create();
        }
        return keys;
    }

    private void create() throws IOException {
        try {
            final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            write(privateFile, "PRIVATE KEY", pair.getPrivate().getEncoded());
            write(publicFile, "PUBLIC KEY", pair.getPublic().getEncoded());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK lacks Ed25519", e);
        }
    }

    private static void write(Path file, String kind, byte[] key) throws IOException {
        final String body = Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(key);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, "-----BEGIN " + kind + "-----\n" + body + "\n-----END " + kind + "-----\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
    }

    @Override
    public String venueSetting(int accounts) {
        return IntStream.range(0, accounts)
                .mapToObj(VenueKeyPair::apiKey)
                .distinct()
                .map(key -> "{api-key=\"" + key + "\",public-key-file=\"" + publicFile + "\"}")
                .collect(Collectors.joining(",", "keys=[", "]"));
    }

    @Override
    public String gatewaySetting(int accounts) {
        return IntStream.range(0, accounts)
                .mapToObj(id ->
                        account(id, id % 2 == 0 ? VenueRegistry.DEFAULT.spot() : VenueRegistry.DEFAULT.perpetual()))
                .collect(Collectors.joining(",", "accounts=[", "]"));
    }

    @Override
    public String feedSource(URI venue) {
        return venue.toString();
    }

    /** A spot account and the perpetuals account after it share a key, as at the exchange. */
    private static String apiKey(int accountId) {
        return accountId < 2 ? API_KEY : API_KEY + "-" + accountId / 2;
    }

    private String account(int id, Venue venue) {
        return "{id=" + id + ",venue=" + venue + ",api-key=\"" + apiKey(id) + "\",key-file=\"" + privateFile + "\"}";
    }
}

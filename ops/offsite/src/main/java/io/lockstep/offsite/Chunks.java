package io.lockstep.offsite;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/** Stores pieces of files, compressed, under the SHA-256 of their content. */
record Chunks(Bucket bucket) {
    static final String FOLDER = "chunks/";

    static byte[] digest(String algorithm, byte[] content) {
        try {
            return MessageDigest.getInstance(algorithm).digest(content);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(algorithm + " is unavailable", e);
        }
    }

    static String sha256(byte[] content) {
        return HexFormat.of().formatHex(digest("SHA-256", content));
    }

    void put(String sha256, byte[] content) throws IOException {
        bucket.put(FOLDER + sha256, compress(content));
    }

    byte[] get(String sha256) throws IOException {
        final Bucket.Stored stored = bucket.get(FOLDER + sha256)
                .orElseThrow(() -> new IOException(bucket.url() + FOLDER + sha256
                        + " is missing. If lockstep offsite is running, it may have replaced it: try again"));
        final String name = bucket.url() + FOLDER + sha256;
        final byte[] content = decompress(stored, name);
        if (!sha256(content).equals(sha256)) {
            throw damaged(name);
        }
        return content;
    }

    static byte[] compress(byte[] content) throws IOException {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(content);
        }
        return compressed.toByteArray();
    }

    static byte[] decompress(Bucket.Stored stored, String name) throws IOException {
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(stored.content().array()))) {
            return in.readAllBytes();
        } catch (ZipException | EOFException _) {
            throw damaged(name);
        }
    }

    private static IOException damaged(String name) {
        return new IOException(name + " is damaged: recover an earlier version of the object, or use another backup");
    }
}

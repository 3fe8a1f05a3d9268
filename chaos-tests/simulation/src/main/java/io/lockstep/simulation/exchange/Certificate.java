package io.lockstep.simulation.exchange;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;

/** A certificate for localhost that nobody trusts, unless he is given its file. */
final class Certificate {
    private static final String PASSWORD = "changeit";

    private final Path store;
    private final Path pem;

    /** Makes one in a directory, with the JDK's own tool. */
    Certificate(Path directory) throws IOException {
        Files.createDirectories(directory);
        store = directory.resolve("exchange.p12");
        pem = directory.resolve("exchange.pem");
        if (!Files.exists(store)) {
            keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=localhost", "-ext", "san=dns:localhost");
            keytool("-exportcert", "-rfc", "-file", pem.toString());
        }
    }

    private void keytool(String... what) throws IOException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of(what));
        command.addAll(List.of("-alias", "exchange", "-storetype", "PKCS12", "-storepass", PASSWORD));
        command.addAll(List.of("-keystore", store.toString()));
        try {
            final Path log = store.resolveSibling("keytool.log");
            final int exit = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start()
                    .waitFor();
            if (exit != 0) {
                throw new IOException("keytool did not create the test certificate: " + Files.readString(log));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** What a client must be told to trust, in PEM. */
    Path pem() {
        return pem;
    }

    SslContext server() throws IOException {
        try (InputStream in = Files.newInputStream(store)) {
            final KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(in, PASSWORD.toCharArray());
            final KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(keys, PASSWORD.toCharArray());
            return SslContextBuilder.forServer(managers).build();
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS is unavailable in this JVM", e);
        }
    }
}

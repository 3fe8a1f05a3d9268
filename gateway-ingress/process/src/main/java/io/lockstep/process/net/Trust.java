package io.lockstep.process.net;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Which certificates of a venue are good. A certificate's name must always be the host's. */
public final class Trust {
    private static final Trust OF_THIS_MACHINE = new Trust(null);

    private final @Nullable KeyStore store;
    private @Nullable SSLContext context;

    private Trust(@Nullable KeyStore store) {
        this.store = store;
    }

    /** Those that this machine's Java trusts. To read them takes a while, so that is done when they are first needed. */
    public static Trust ofThisMachine() {
        return OF_THIS_MACHINE;
    }

    /** Those of a key store, and no other: for tests. */
    public static Trust only(KeyStore store) {
        return new Trust(store);
    }

    /**
     * Those in a file, and no other.
     *
     * @param file with one certificate or more, in PEM
     * @throws IOException that says what is wrong with it
     */
    public static Trust only(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (final Certificate each :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("certificate-" + store.size(), each);
            }
            if (store.size() == 0) {
                throw new IOException(file + " contains no certificate");
            }
            return new Trust(store);
        } catch (NoSuchFileException e) {
            throw new IOException("cannot find the certificate file " + file, e);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " is not a PEM certificate file: " + e.getMessage(), e);
        }
    }

    public synchronized SSLContext context() {
        if (context == null) {
            context = context(managers(store));
        }
        return context;
    }

    private static TrustManager[] managers(@Nullable KeyStore store) {
        try {
            final TrustManagerFactory managers =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(store);
            return managers.getTrustManagers();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot load this machine's trusted certificates", e);
        }
    }

    private static SSLContext context(TrustManager[] managers) {
        try {
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is unavailable in this JVM", e);
        }
    }

    SslContext nettyContext() {
        return new JdkSslContext(
                context(),
                true,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                ApplicationProtocolConfig.DISABLED,
                ClientAuth.NONE,
                new String[] {"TLSv1.3", "TLSv1.2"},
                false);
    }
}

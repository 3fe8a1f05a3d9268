package io.lockstep.process.secrets;

import io.lockstep.codecs.SecretFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The source of a secret. {@code toString} and all errors name the source, and never contain the value. */
public sealed interface Secret {
    /**
     * Reads the current value. The value of a file, a variable or a Vault field has no surrounding white space and is never empty.
     * Reading from Vault can block for several seconds.
     *
     * @throws IOException if the value is missing, empty or unreadable
     */
    String read() throws IOException;

    /** A value that is written in the settings. */
    record Literal(String value) implements Secret {
        @Override
        public String read() {
            return value;
        }

        @Override
        public String toString() {
            return "a value in the settings";
        }
    }

    /** The content of a file that is not world-readable. */
    record InFile(Path path) implements Secret {
        private static final int MAX_BYTES = 1 << 20;
        private static final char BYTE_ORDER_MARK = '\uFEFF';

        @Override
        public String read() throws IOException {
            if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
                throw new IOException("cannot read the secret file " + path + ": check that it exists and is readable");
            }
            SecretFiles.requirePrivate(path, "600");
            try (InputStream in = Files.newInputStream(path)) {
                final byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    throw new IOException(path + " is too long for a secret: the limit is 1 MiB");
                }
                final String text = StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
                return nonEmpty(this, text.indexOf(BYTE_ORDER_MARK) == 0 ? text.substring(1) : text);
            } catch (CharacterCodingException e) {
                throw new IOException(path + " is not UTF-8 text: save it with that encoding", e);
            }
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }

    /** The value of an environment variable. */
    record InVariable(String name) implements Secret {
        @Override
        public String read() throws IOException {
            final String value = System.getenv(name);
            if (value == null) {
                throw new IOException(this + " is not set");
            }
            return nonEmpty(this, value);
        }

        @Override
        public String toString() {
            return "the environment variable " + name;
        }
    }

    /** A field of the latest version of a secret in Vault's KV version 2 engine. */
    record InVault(VaultClient vault, VaultPath path) implements Secret {
        @Override
        public String read() throws IOException {
            return nonEmpty(this, vault.read(path));
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }

    private static String nonEmpty(Secret secret, String value) throws IOException {
        if (value.isBlank()) {
            throw new IOException(secret + " is empty");
        }
        return value.strip();
    }
}

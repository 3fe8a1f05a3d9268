package io.lockstep.process.secrets;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.io.IOException;
import java.util.TreeSet;

/** Reads secrets from Vault's KV version 2 engine. Thread-safe. */
public final class VaultClient {
    private final VaultApi api;
    private final VaultToken token;

    VaultClient(VaultSettings settings) {
        api = new VaultApi(settings);
        token = new VaultToken(api, settings.login());
    }

    String read(VaultPath path) throws IOException {
        final Config response;
        try {
            response = getWithValidToken(path);
        } catch (IOException e) {
            throw new IOException("cannot read " + path + ": " + cause(e, path), e);
        }
        if (!response.hasPath("data.metadata") || !response.hasPath("data.data")) {
            throw new IOException(
                    path + " is not a secret of a KV version 2 engine: check the mount and vault.address");
        }
        final ConfigObject fields = response.getObject("data.data");
        final ConfigValue value = fields.get(path.field());
        if (value == null) {
            throw new IOException(
                    path + " does not exist: the secret has the fields " + new TreeSet<>(fields.keySet()));
        }
        if (value.valueType() != ConfigValueType.STRING) {
            throw new IOException(path + " must be a string, but its type is " + value.valueType());
        }
        return (String) value.unwrapped();
    }

    /** Vault responds to an expired token as it does to a missing permission, so only a new login tells them apart. */
    private Config getWithValidToken(VaultPath path) throws IOException {
        try {
            return api.get(path.apiPath(), token.get());
        } catch (VaultApi.StatusException e) {
            if (e.status() != VaultApi.FORBIDDEN) {
                throw e;
            }
            token.discard();
            return api.get(path.apiPath(), token.get());
        }
    }

    private static String cause(IOException e, VaultPath path) {
        final int status = e instanceof VaultApi.StatusException error ? error.status() : 0;
        return switch (status) {
            case VaultApi.NOT_FOUND -> "the secret does not exist, or its latest version is deleted";
            case VaultApi.FORBIDDEN ->
                "permission denied. Check that the token is valid, and that its policy may read " + path.apiPath();
            default -> String.valueOf(e.getMessage());
        };
    }
}

package io.lockstep.gatewayegress;

import io.lockstep.codecs.Principals;
import io.lockstep.process.NotThereYetException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A gateway's secrets. They are read before anything is opened, so that the start can be retried while Vault is unavailable. */
record StartSecrets(Principals.Principal principal, List<AddedAccounts.Added> accounts) {
    static StartSecrets read(GatewayConfig config, KeyRotation keys) throws IOException {
        final List<AddedAccounts.Added> accounts = new ArrayList<>();
        try {
            final Principals.Principal principal = config.principals().read().require(config.principal());
            for (final GatewayConfig.Account account : config.accounts()) {
                accounts.add(AddedAccounts.Added.read(config, account, keys));
            }
            return new StartSecrets(principal, accounts);
        } catch (IOException e) {
            accounts.forEach(each -> each.key().close());
            throw NotThereYetException.ifTransient(e);
        }
    }
}

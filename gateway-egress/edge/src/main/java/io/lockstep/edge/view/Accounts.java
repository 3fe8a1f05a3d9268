package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.WideUnits;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.Tolerances;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ReasonBytes;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/** What accounts hold and who acts for them, as JSON. */
public final class Accounts {
    private Accounts() {}

    /** What each shard holds, and what it made. */
    public static void positions(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (final Shard shard : Section.all(state.shards())) {
            json.writeStartObject();
            Positions.writeFields(json, state, shard, names);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** What the venues hold for us. */
    public static void balances(JsonGenerator json, EngineState state, Names names) throws IOException {
        final Tolerances tolerances = new Tolerances(state.levels(), state.scopes(), state.shards());
        json.writeStartArray();
        for (int i = 0; i < state.ledger().size(); i++) {
            final LedgerAccount account = state.ledger().get(i);
            if (account.kind() == LedgerKind.WALLET) {
                json.writeStartObject();
                json.writeNumberField("account", account.ownerId());
                json.writeStringField("asset", names.asset(account.assetId()));
                json.writeStringField("balance", WideUnits.plain(WideUnits.of(account.wraps(), account.lowUnits())));
                json.writeBooleanField("isConfirmed", account.isOpened());
                json.writeStringField(
                        "difference", Amounts.money(account.comparison().differenceUnits()));
                json.writeStringField("tolerance", Amounts.money(tolerances.of(account)));
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    /** Every account of the ledger, and for each asset the sum of all, which is zero. */
    public static void ledger(JsonGenerator json, EngineState state, Names names) throws IOException {
        final Map<String, BigInteger> sums = new TreeMap<>();
        json.writeStartObject();
        json.writeArrayFieldStart("accounts");
        for (int i = 0; i < state.ledger().size(); i++) {
            final LedgerAccount account = state.ledger().get(i);
            final String asset = names.asset(account.assetId());
            sums.merge(asset, WideUnits.of(account.wraps(), account.lowUnits()), BigInteger::add);
            json.writeStartObject();
            json.writeStringField("kind", account.kind().name());
            json.writeStringField("meaning", account.kind().meaning());
            json.writeStringField("owner", owner(account.kind(), account.ownerId(), names));
            json.writeStringField("asset", asset);
            json.writeStringField("balance", WideUnits.plain(WideUnits.of(account.wraps(), account.lowUnits())));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeObjectFieldStart("sums");
        for (final Map.Entry<String, BigInteger> sum : sums.entrySet()) {
            json.writeStringField(sum.getKey(), WideUnits.plain(sum.getValue()));
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    /** What a pending change would do, and its reason. */
    static String describe(PendingChange.LedgerChange change, Names names) {
        final String amount = Amounts.money(change.amountUnits()) + " " + names.asset(change.assetId());
        final String what;
        if (change instanceof PendingChange.NewTolerance) {
            what = "the tolerance becomes " + amount;
        } else if (change.shardId() == Shard.NONE) {
            what = "the wallet is corrected by " + amount;
        } else {
            what = "the position of " + names.shard(change.shardId()) + " is corrected by " + amount + " at "
                    + names.price(change.shardId(), change.priceTicks());
        }
        return what + ". Reason: " + ReasonBytes.text(change.reason());
    }

    /** Whose account of the ledger it is. */
    static String owner(LedgerKind kind, int ownerId, Names names) {
        return kind.owner() == LedgerKind.Owner.ACCOUNT ? "account " + ownerId : names.shard(ownerId);
    }

    /** Which gateway may act for each account. */
    public static void leases(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (final Account account : Section.all(state.accounts())) {
            json.writeStartObject();
            json.writeNumberField("account", account.accountId());
            if (account.isLeased()) {
                json.writeNumberField("gateway", account.holderGatewayId());
                json.writeStringField("expires", Json.time(account.expiresNs()));
            }
            json.writeNumberField("epoch", account.epoch());
            json.writeNumberField("unsettledRequests", account.unsettled());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}

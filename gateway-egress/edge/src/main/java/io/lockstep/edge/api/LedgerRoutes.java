package io.lockstep.edge.api;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import io.lockstep.codecs.log.ToleranceSetEncoder;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Tolerances;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import java.util.stream.IntStream;

/** Corrections and tolerances of the ledger. They are approved like every other pending change. */
public final class LedgerRoutes {
    private static final int SINCE_LEVEL = Behaviour.ASSET_TOLERANCES.level();

    private final Replica replica;
    private final Targets targets;
    private final CommandDesk desk;

    public LedgerRoutes(Replica replica, CellHistory history, Desk desk) {
        this.replica = replica;
        targets = new Targets(replica);
        this.desk = new CommandDesk(desk, history.outcomes());
    }

    public List<Route> routes() {
        return List.of(
                Route.post("/v1/corrections", "Requests a correction of a wallet or a position, for four-eyes approval")
                        .requires(Scope.RISK)
                        .body(CommandBodies.CorrectLedger.class)
                        .command(this::correct),
                Route.put(
                                "/v1/tolerances",
                                "Sets how much one wallet may differ from the venue; raising it needs four-eyes approval")
                        .requires(Scope.RISK)
                        .body(CommandBodies.SetTolerance.class)
                        .command(this::setTolerance));
    }

    private Reply<CommandResult> correct(Call call) {
        requireLevel();
        final Fields fields = call.body();
        final String reason = reason(fields.text("reason"));
        final String shardName = fields.optionalScalar("shard");
        if (shardName != null) {
            final Shard shard = targets.shard(shardName);
            final long lots = amount(fields, shard.instrument().quantityExponent());
            final long priceTicks = fields.positive("price", shard.instrument().priceExponent());
            fields.end();
            return desk.carryOut(
                    call,
                    writer -> writer.begin(new CorrectionRequestedEncoder())
                            .accountId(shard.account().accountId())
                            .shardId(shard.shardId())
                            .amount(lots)
                            .priceTicks(priceTicks)
                            .asset("")
                            .reason(reason));
        }
        final Wallet wallet = wallet(fields);
        final long units = amount(fields, Instrument.UNIT_EXPONENT);
        fields.end();
        return desk.carryOut(
                call,
                writer -> writer.begin(new CorrectionRequestedEncoder())
                        .accountId(wallet.accountId)
                        .shardId(Shard.NONE)
                        .amount(units)
                        .priceTicks(0)
                        .asset(wallet.asset)
                        .reason(reason));
    }

    private Reply<CommandResult> setTolerance(Call call) {
        requireLevel();
        final Fields fields = call.body();
        final Wallet wallet = wallet(fields);
        final long units = fields.given("amount", Instrument.UNIT_EXPONENT);
        final String reason =
                units > wallet.toleranceUnits || fields.has("reason") ? reason(fields.text("reason")) : "";
        fields.end();
        return desk.carryOut(
                call,
                writer -> writer.begin(new ToleranceSetEncoder())
                        .accountId(wallet.accountId)
                        .toleranceUnits(units)
                        .asset(wallet.asset)
                        .reason(reason));
    }

    private void requireLevel() {
        final int level = replica.ask(host -> host.state().levels().current());
        if (level < SINCE_LEVEL) {
            throw new Problem(
                    ProblemType.INVALID_VALUE,
                    "this route needs behaviour level " + SINCE_LEVEL + ", but the cell is at level " + level
                            + ". Run: ./lockstep command upgrade");
        }
    }

    private record Wallet(int accountId, String asset, long toleranceUnits) {}

    private Wallet wallet(Fields fields) {
        final String account = fields.scalar("account");
        final String asset = fields.text("asset");
        final List<Wallet> wallets = replica.ask(host -> wallets(host.state(), account));
        return wallets.stream()
                .filter(wallet -> wallet.asset.equalsIgnoreCase(asset))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        ProblemType.NOT_FOUND,
                        "account " + account + " has no reconciled wallet of " + asset
                                + ". GET /v1/balances lists the wallets"));
    }

    private static List<Wallet> wallets(EngineState state, String account) {
        final Tolerances tolerances = new Tolerances(state.levels(), state.scopes(), state.shards());
        return IntStream.range(0, state.ledger().size())
                .mapToObj(state.ledger()::get)
                .filter(wallet ->
                        wallet.isOpened() && Integer.toString(wallet.ownerId()).equals(account))
                .map(wallet ->
                        new Wallet(wallet.ownerId(), new Names(state).asset(wallet.assetId()), tolerances.of(wallet)))
                .toList();
    }

    private static long amount(Fields fields, int exponent) {
        final String text = fields.scalar("amount");
        final long amount = Decimals.parse(text, exponent);
        if (amount == 0 || amount == Decimals.INVALID) {
            throw Problem.of(
                    ProblemType.INVALID_VALUE,
                    "amount",
                    "must be a decimal other than 0, in steps of " + Decimals.plain(1, exponent) + ", but is \"" + text
                            + '"');
        }
        return amount;
    }

    private static String reason(String text) {
        try {
            return ReasonText.checked(text);
        } catch (IllegalArgumentException e) {
            throw Problem.of(ProblemType.INVALID_VALUE, "reason", String.valueOf(e.getMessage()));
        }
    }
}

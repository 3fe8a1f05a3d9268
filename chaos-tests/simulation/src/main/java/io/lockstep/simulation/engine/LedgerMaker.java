package io.lockstep.simulation.engine;

import io.lockstep.codecs.WideUnits;
import io.lockstep.simulation.model.Input;
import io.lockstep.simulation.model.Model;
import io.lockstep.simulation.model.ModelAccount;
import io.lockstep.simulation.model.ModelLedger;
import io.lockstep.simulation.model.ModelShard;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates samples of holdings, corrections and tolerances. Most samples are near the ledger of now or of a moment ago. */
final class LedgerMaker {
    private static final String[] REASONS = {"deposit 7", "deposit 7", "充值", " ", ""};

    private final Chance chance;
    private final Model model;

    /** Taken earlier and sent now, so that bookings lie between the two moments. */
    private Input.@Nullable Sample earlier;

    LedgerMaker(Chance chance, Model model) {
        this.chance = chance;
        this.model = model;
    }

    Input next() {
        final int account = chance.oneIn(40) ? 63 : chance.below(SmallWorld.ACCOUNTS);
        final String asset = chance.oneIn(20) ? "" : chance.of(SmallWorld.ASSETS);
        final String reason = chance.of(REASONS);
        return switch (chance.below(14)) {
            case 0 ->
                new Input.Correct(
                        account, Input.Held.WALLET, asset, chance.careful(chance.between(-999, 999), 0), 0, reason);
            case 1, 2 -> correctPosition(account, reason);
            case 3 -> new Input.SetTolerance(account, asset, chance.odd(chance.between(0, 3) * 700, 1L << 60), reason);
            case 4 -> new Input.QueryLedger();
            default -> {
                final Input.Sample now = sample(account);
                final Input.Sample sent = earlier != null && chance.oneIn(2) ? earlier : now;
                earlier = chance.oneIn(4) ? sent : now;
                yield sent;
            }
        };
    }

    private Input correctPosition(int account, String reason) {
        final int id = chance.oneIn(20) ? 77 : chance.below(SmallWorld.SHARDS);
        final ModelShard shard = model.world().shards.get(id);
        final long price = shard == null ? 100 : SmallWorld.MIDDLES[shard.instrument.id() % SmallWorld.MIDDLES.length];
        final int owner = shard == null || chance.oneIn(10) ? account : shard.account.id;
        return new Input.Correct(
                owner, id, "", chance.careful(chance.between(-3, 3), 0), chance.careful(price, 0), reason);
    }

    private Input.Sample sample(int accountId) {
        final List<Input.Held> holdings = new ArrayList<>();
        for (final String asset : SmallWorld.ASSETS) {
            if (chance.oneIn(2)) {
                holdings.add(wallet(accountId, asset));
            }
        }
        for (final ModelShard shard : model.world().shards.values()) {
            final boolean isValid = shard.account.id == accountId && !shard.instrument.isSpot();
            if (chance.oneIn(isValid ? 2 : 150)) {
                final long lots = model.world().positionLots(shard).longValue();
                holdings.add(new Input.Held(shard.id, "", chance.odd(lots, lots), 0));
            }
        }
        if (!holdings.isEmpty() && chance.oneIn(50)) {
            holdings.add(holdings.getFirst());
        }
        final ModelAccount account = model.world().accounts.get(accountId);
        final long epoch = account == null ? 1 : account.epoch;
        final long uncertain =
                chance.oneIn(50) ? chance.between(2_048, 2_049) : chance.of(new Long[] {0L, 1L, 3L, 30L});
        return new Input.Sample(accountId, chance.odd(epoch, epoch), uncertain, venueNs(chance, model), holdings);
    }

    private Input.Held wallet(int accountId, String asset) {
        final BigInteger units = model.world()
                .ledger
                .balance(new ModelLedger.LedgerKey(LedgerKind.WALLET, accountId, asset))
                .add(BigInteger.valueOf(chance.oneIn(4) ? chance.of(new Long[] {1L, -2L, 3L, -9L, 800L, -1_500L}) : 0));
        final long wraps = chance.oneIn(60) ? chance.of(new Long[] {1L, 3L, -1L, 1_025L}) : WideUnits.wraps(units);
        return new Input.Held(Input.Held.WALLET, asset, WideUnits.low(units), wraps);
    }

    /** A time at the venue; some are out of order. */
    static long venueNs(Chance chance, Model model) {
        return model.nowNs() - (chance.oneIn(4) ? chance.between(0, 2 * SmallWorld.SECOND_NS) : 0);
    }
}

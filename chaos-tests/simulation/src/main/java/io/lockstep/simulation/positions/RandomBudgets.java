package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.BudgetGrantedEncoder;
import io.lockstep.codecs.log.BudgetKind;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.UnsequencedClient;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A firm's risk service, whose budgets for one coin and for the daily loss are about the size of a program's trades. */
final class RandomBudgets {
    private final World world;
    private @Nullable UnsequencedClient client;

    RandomBudgets(World world) {
        this.world = world;
    }

    void poll() {
        if (client != null) {
            client.poll();
        }
    }

    /** The first call only connects. */
    void grant(TradedMarket market, SplittableRandom random) {
        if (client == null) {
            client = new UnsequencedClient(world.cluster(), "RISK:firm");
            return;
        }
        final BudgetGrantedEncoder grant = client.begin(new BudgetGrantedEncoder())
                .previousSerial(world.engine().scopes().budget().serial())
                .epoch(1)
                .observedNs(world.engine().clock().nowNs())
                .lifetimeNs(3_600 * VirtualTime.SECOND);
        final var lines = grant.linesCount(2);
        add(lines, BudgetKind.ASSET, market.baseAsset(), (100 * RandomLimits.USDT) << random.nextInt(7));
        add(lines, BudgetKind.DAILY_LOSS, "", RandomLimits.USDT << random.nextInt(10));
        final int count = world.markets().accounts().size();
        final var accounts = grant.accountsCount(count);
        IntStream.range(0, count).forEach(id -> accounts.next().accountId(id));
        client.say(grant);
    }

    private static void add(BudgetGrantedEncoder.LinesEncoder lines, BudgetKind kind, String name, long units) {
        lines.next()
                .kind(kind)
                .name(name)
                .venues(0)
                .units(units)
                .unmanagedUnits(0)
                .priceUnits(0)
                .limitUnits(units);
    }
}

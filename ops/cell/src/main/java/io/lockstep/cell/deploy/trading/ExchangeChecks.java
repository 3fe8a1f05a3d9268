package io.lockstep.cell.deploy.trading;

import io.lockstep.codecs.log.Venue;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Coverage;
import io.lockstep.process.deployment.Mode;
import java.io.IOException;
import java.util.Map;

/** Rejects, before anything is changed, a cell in which a strategy could not trade at the exchanges that it is listed for. */
record ExchangeChecks(Trading trading, Directory directory) {
    void require(DerivedCell derived) throws IOException {
        final CellConfig cell = derived.cell();
        requireKeys(derived.missingAccounts(), cell);
        requireSameLegs(cell);
    }

    /** A shard that already exists without an account gets a warning from {@link Coverage} instead. */
    private void requireKeys(Map<Integer, Venue> missing, CellConfig cell) throws IOException {
        final Mode mode = trading.deployment().environment();
        for (final CellConfig.Shard shard : cell.shards()) {
            final Venue venue = missing.get(shard.accountId());
            if (mode != Mode.PAPER && venue != null && directory.findShard(shard.id()) == null) {
                throw new IOException(trading.pairs().stream()
                                .filter(pair -> pair.venue() == venue)
                                .toList() + " would have no account at " + venue
                        + ". Nothing was changed. "
                        + Coverage.accountRemedy(trading.deployment(), shard.accountId(), venue)
                        + ". If the strategies only read these prices, add " + venue + " to trading.prices-only");
            }
        }
    }

    private void requireSameLegs(CellConfig cell) throws IOException {
        for (final CellConfig.Strategy strategy : cell.strategies()) {
            final Directory.Strategy known = directory.findStrategy(strategy.id());
            if (known != null
                    && IncludedKind.find(known.kind()).isPresent()
                    && (known.shardId() != strategy.shardId() || known.otherShardId() != strategy.otherShardId())) {
                throw new IOException(known.name()
                        + " cannot move to other instruments. Nothing was changed. Close it with lockstep strategy exit "
                        + known.name()
                        + ", give its entry in trading.strategies a new name, and run lockstep apply --prune");
            }
        }
    }
}

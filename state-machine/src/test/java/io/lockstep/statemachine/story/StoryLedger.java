package io.lockstep.statemachine.story;

import static io.lockstep.statemachine.story.StoryWords.option;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.WideUnits;
import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import io.lockstep.codecs.log.HoldingsSampledEncoder;
import io.lockstep.codecs.log.LedgerQueryEncoder;
import io.lockstep.codecs.log.ToleranceSetEncoder;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/** The lines of a story that sample, query and correct the ledger. */
final class StoryLedger {
    private static final int WALLET = 65_535;

    private final StoryWorld world;
    private final LogEncoder log;

    StoryLedger(StoryWorld world) {
        this.world = world;
        log = world.log();
    }

    /** @return whether the line is one of these */
    boolean execute(String[] w) {
        switch (w[0]) {
            case "sample" -> log.send(world.as(StoryWorld.GATEWAY), sample(w));
            case "correct" -> log.send(world.as(StoryWorld.OPERATOR), correction(w));
            case "ledger" -> log.send(world.as(StoryWorld.OPERATOR), log.begin(new LedgerQueryEncoder()));
            case "tolerance" ->
                log.send(
                        world.as(StoryWorld.OPERATOR),
                        log.begin(new ToleranceSetEncoder())
                                .accountId(Integer.parseInt(w[1]))
                                .asset(w[2])
                                .toleranceUnits(Decimals.parse(w[3], -8))
                                .reason(reason(w)));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** {@code sample 0 USDT:1000 1:-5 uncertain=2}: a wallet, and the position of shard 1. */
    private HoldingsSampledEncoder sample(String[] w) {
        final int accountId = Integer.parseInt(w[1]);
        final List<String[]> held = Arrays.stream(w)
                .filter(word -> word.contains(":"))
                .map(word -> word.split(":", 2))
                .toList();
        final HoldingsSampledEncoder message = log.begin(new HoldingsSampledEncoder())
                .accountId(accountId)
                .epoch(world.host().state().accounts().get(accountId).epoch())
                .uncertainBookings(option(w, "uncertain", 0))
                .venueTimeNs(log.timeNs() - option(w, "ageMs", 0) * 1_000_000L);
        final HoldingsSampledEncoder.HoldingsEncoder holdings = message.holdingsCount(held.size());
        for (final String[] each : held) {
            if (isShard(each[0])) {
                holdings.next()
                        .shardId(Integer.parseInt(each[0]))
                        .amount(Long.parseLong(each[1]))
                        .wraps(0)
                        .asset("");
            } else {
                final BigInteger units =
                        new BigDecimal(each[1]).movePointRight(8).toBigIntegerExact();
                holdings.next()
                        .shardId(WALLET)
                        .amount(WideUnits.low(units))
                        .wraps(WideUnits.wraps(units))
                        .asset(each[0]);
            }
        }
        return message;
    }

    /** {@code correct 0 USDT 500 a reason}, or for the position of shard 1: {@code correct 0 1 -5@100 a reason}. */
    private CorrectionRequestedEncoder correction(String[] w) {
        final CorrectionRequestedEncoder message = log.begin(new CorrectionRequestedEncoder())
                .accountId(Integer.parseInt(w[1]))
                .reason(reason(w));
        return isShard(w[2])
                ? message.shardId(Integer.parseInt(w[2]))
                        .amount(StoryWords.lots(w[3]))
                        .priceTicks(StoryWords.ticks(w[3]))
                        .asset("")
                : message.shardId(WALLET)
                        .amount(Decimals.parse(w[3], -8))
                        .priceTicks(0)
                        .asset(w[2]);
    }

    private static boolean isShard(String word) {
        return Character.isDigit(word.charAt(0));
    }

    private static String reason(String[] w) {
        return String.join(" ", Arrays.copyOfRange(w, 4, w.length));
    }
}

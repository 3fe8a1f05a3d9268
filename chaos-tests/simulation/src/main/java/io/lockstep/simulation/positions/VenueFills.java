package io.lockstep.simulation.positions;

import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.venue.TextIds;
import io.lockstep.simulation.world.FeeCoin;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.order.PaperTrade;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** The fills in the venue's ledger, by their ids in the log. */
final class VenueFills {
    /**
     * @param feeUnits in USDT
     * @param leverage the account's setting at that moment
     */
    record Fill(long priceTicks, long units, long feeUnits, String feeAsset, int leverage) {}

    private final Map<Long, Fill> fills = new HashMap<>();

    VenueFills(PaperVenue venue) {
        venue.listen(execution -> {
            final PaperTrade trade = execution.trade();
            if (trade != null) {
                add(
                        trade,
                        venue.account(execution.order().account())
                                .settings()
                                .leverage(execution.order().listing()));
            }
        });
    }

    private void add(PaperTrade trade, int leverage) {
        final long feeUnits = switch (trade.feeAsset()) {
            case "USDT" -> trade.feeUnits();
            case FeeCoin.ASSET -> trade.feeUnits() * FeeCoin.PRICE_USDT;
            default -> PnlWatch.value(trade.feeUnits(), trade.priceTicks());
        };
        final Fill fill = new Fill(
                trade.priceTicks(),
                trade.quantityLots() * TradedWorld.UNITS_PER_LOT,
                feeUnits,
                trade.feeAsset(),
                leverage);
        final byte[] name = Long.toString(trade.tradeId()).getBytes(StandardCharsets.US_ASCII);
        fills.put(trade.tradeId(), fill);
        fills.put(-trade.tradeId(), fill); // OKX's id of a liquidation
        fills.put(TextIds.number(UUID.nameUUIDFromBytes(name).toString()), fill); // for a protocol with text ids
    }

    Fill of(FillAppliedDecoder applied) {
        return Objects.requireNonNull(fills.get(applied.tradeId()), "the venue's ledger lacks a fill of the log");
    }
}

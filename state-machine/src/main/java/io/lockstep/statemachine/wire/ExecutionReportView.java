package io.lockstep.statemachine.wire;

import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.Side;
import org.agrona.DirectBuffer;

/** An ExecutionReport message, as the engine sees it. Each field is read once: the engine asks for most of them several times. */
final class ExecutionReportView implements ExecutionReport {
    private static final ExecutionKind[] KINDS = ExecutionKind.values();
    private static final Side[] SIDES = Side.values();
    private static final Liquidity[] LIQUIDITIES = Liquidity.values();
    private static final FillOrigin[] FILL_ORIGINS = FillOrigin.values();

    private final ExecutionReportDecoder message = new ExecutionReportDecoder();
    private ExecutionKind kind = ExecutionKind.ACCEPTED;
    private Side side = Side.BUY;
    private Liquidity liquidity = Liquidity.MAKER;
    private FillOrigin fillOrigin = FillOrigin.ORDER;
    private int shardId;
    private long epoch;
    private long orderId;
    private int attempt;
    private int ownerId;
    private long venueOrderId;
    private long tradeId;
    private long priceTicks;
    private long quantityLots;
    private long lotFraction;
    private long feeUnits;
    private long venueTimeNs;
    private int venueCode;
    private long feeAssetHead;
    private int feeAssetTail;

    /** @return false where the bytes are not such a message */
    boolean wrap(DirectBuffer buffer, int offset, int blockLength, int version) {
        if (blockLength < ExecutionReportDecoder.ownerTagEncodingOffset()) {
            return false;
        }
        message.wrap(buffer, offset, blockLength, version);
        final ExecutionKind kindSent = WireEnums.of(KINDS, message.kindRaw());
        final Side sideSent = WireEnums.of(SIDES, message.sideRaw());
        final Liquidity liquiditySent = WireEnums.of(LIQUIDITIES, message.liquidityRaw());
        final FillOrigin originSent = WireEnums.of(FILL_ORIGINS, message.fillOriginRaw());
        if (kindSent == null || sideSent == null || liquiditySent == null || originSent == null) {
            return false;
        }
        kind = kindSent;
        side = sideSent;
        liquidity = liquiditySent;
        fillOrigin = originSent;
        shardId = message.shardId();
        epoch = message.epoch();
        orderId = message.orderId();
        attempt = message.attempt();
        ownerId = OwnerTags.ofReport(message);
        venueOrderId = message.venueOrderId();
        tradeId = message.tradeId();
        priceTicks = message.priceTicks();
        quantityLots = message.quantityLots();
        feeUnits = message.feeUnits();
        venueTimeNs = message.venueTimeNs();
        venueCode = message.venueCode();
        lotFraction = LotFractions.of(message);
        final int asset = offset + ExecutionReportDecoder.feeAssetEncodingOffset();
        feeAssetHead = AssetBytes.head(buffer, asset);
        feeAssetTail = AssetBytes.tail(buffer, asset);
        return true;
    }

    @Override
    public int shardId() {
        return shardId;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public long orderId() {
        return orderId;
    }

    @Override
    public int attempt() {
        return attempt;
    }

    @Override
    public int ownerId() {
        return ownerId;
    }

    @Override
    public ExecutionKind kind() {
        return kind;
    }

    @Override
    public Side side() {
        return side;
    }

    @Override
    public Liquidity liquidity() {
        return liquidity;
    }

    @Override
    public long venueOrderId() {
        return venueOrderId;
    }

    @Override
    public long tradeId() {
        return tradeId;
    }

    @Override
    public long priceTicks() {
        return priceTicks;
    }

    @Override
    public long quantityLots() {
        return quantityLots;
    }

    @Override
    public long lotFraction() {
        return lotFraction;
    }

    @Override
    public long feeUnits() {
        return feeUnits;
    }

    @Override
    public long venueTimeNs() {
        return venueTimeNs;
    }

    @Override
    public int venueCode() {
        return venueCode;
    }

    @Override
    public long feeAssetHead() {
        return feeAssetHead;
    }

    @Override
    public int feeAssetTail() {
        return feeAssetTail;
    }

    @Override
    public FillOrigin fillOrigin() {
        return fillOrigin;
    }
}

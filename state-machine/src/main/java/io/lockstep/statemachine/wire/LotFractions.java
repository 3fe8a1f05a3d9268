package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderEncoder;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteOrder;

/** Fills and orders that are no whole number of lots. */
public final class LotFractions {
    private LotFractions() {}

    /** Reports of older gateways are shorter, and have no fraction. */
    public static long of(ExecutionReportDecoder report) {
        return report.venueCode() == ExecutionReport.UNREPRESENTABLE
                        && report.encodedLength() >= ExecutionReportDecoder.lotFractionEncodingOffset() + Long.BYTES
                ? Math.max(0, report.lotFraction())
                : 0;
    }

    /** Outputs are hashed and cannot gain a field, so a fraction extends the block. Returns the new length of the body. */
    static int append(MessageHeaderEncoder header, PlaceOrderEncoder order, int length, long lotFraction) {
        if (lotFraction == 0) {
            return length;
        }
        order.buffer().putLong(order.offset() + length, lotFraction, ByteOrder.LITTLE_ENDIAN);
        header.blockLength(length + Long.BYTES);
        return length + Long.BYTES;
    }

    /** An order's quantity beyond its whole lots. */
    public static long of(PlaceOrderDecoder order) {
        final int at = order.encodedLength() - Long.BYTES;
        return at < PlaceOrderDecoder.BLOCK_LENGTH
                ? 0
                : order.buffer().getLong(order.offset() + at, ByteOrder.LITTLE_ENDIAN);
    }

    /** The exact number of lots. */
    public static BigDecimal lots(long wholeLots, long lotFraction) {
        final BigDecimal whole = BigDecimal.valueOf(wholeLots);
        return lotFraction == 0
                ? whole
                : whole.add(BigDecimal.valueOf(lotFraction, ExecutionReport.FRACTION_DIGITS))
                        .stripTrailingZeros();
    }

    /** A position in the instrument's quantity, which for contracts is not the ledger's asset. */
    public static BigDecimal position(Instrument instrument, long units) {
        return BigDecimal.valueOf(units)
                .divide(BigDecimal.valueOf(instrument.contractUnits()), -Instrument.UNIT_EXPONENT, RoundingMode.DOWN);
    }
}

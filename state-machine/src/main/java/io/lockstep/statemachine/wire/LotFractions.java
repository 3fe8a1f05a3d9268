package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** Reads fills that are no whole number of lots. */
public final class LotFractions {
    private LotFractions() {}

    /** Reports of older gateways are shorter, and have no fraction. */
    public static long of(ExecutionReportDecoder report) {
        return report.venueCode() == ExecutionReport.UNREPRESENTABLE
                        && report.encodedLength() >= ExecutionReportDecoder.lotFractionEncodingOffset() + Long.BYTES
                ? Math.max(0, report.lotFraction())
                : 0;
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

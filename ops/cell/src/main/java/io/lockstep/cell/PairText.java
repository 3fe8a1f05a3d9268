package io.lockstep.cell;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.cell.audit.PairExposure;
import io.lockstep.codecs.Decimals;
import java.io.IOException;
import java.util.List;

/** The net exposure of pair strategies, for a cell's report. */
final class PairText {
    private static final int UNIT_EXPONENT = -8;

    private PairText() {}

    static String summary(PairExposure pair) {
        return String.format(
                """
                pair %s: largest position of the first leg %s, final positions %s and %s
                  orders were in flight in %,d periods; the longest took %,d ms, at log positions %,d to %,d
                  net exposure with orders in flight: at most %s, and unhedged for at most %,d ms at a time
                  net exposure otherwise: at most %s, with a quantity step of %s: %s
                """,
                pair.name(),
                amount(pair.mostHeldUnits()),
                amount(pair.heldUnits()),
                amount(pair.otherHeldUnits()),
                pair.windows(),
                pair.longestMillis(),
                pair.longestFrom(),
                pair.longestTo(),
                amount(pair.mostInsideUnits()),
                pair.longestApartMillis(),
                amount(pair.mostOutsideUnits()),
                amount(pair.stepUnits()),
                pair.isGood()
                        ? "always hedged"
                        : String.format(
                                "FAILED at %,d log positions, first at %,d", pair.findings(), pair.firstFinding()));
    }

    /** For scripts; amounts are decimal text in the base asset. */
    static void write(JsonGenerator json, List<PairExposure> pairs) throws IOException {
        json.writeArrayFieldStart("pairs");
        for (PairExposure pair : pairs) {
            json.writeStartObject();
            json.writeStringField("name", pair.name());
            json.writeBooleanField("good", pair.isGood());
            json.writeStringField("step", amount(pair.stepUnits()));
            json.writeStringField("mostHeld", amount(pair.mostHeldUnits()));
            json.writeStringField("heldAtEnd", amount(pair.heldUnits()));
            json.writeStringField("otherHeldAtEnd", amount(pair.otherHeldUnits()));
            json.writeNumberField("inFlightWindows", pair.windows());
            json.writeNumberField("longestMillis", pair.longestMillis());
            json.writeNumberField("longestFrom", pair.longestFrom());
            json.writeNumberField("longestTo", pair.longestTo());
            json.writeNumberField("longestApartMillis", pair.longestApartMillis());
            json.writeStringField("mostExposureInFlight", amount(pair.mostInsideUnits()));
            json.writeStringField("mostExposureElse", amount(pair.mostOutsideUnits()));
            json.writeNumberField("findings", pair.findings());
            json.writeNumberField("firstFinding", pair.firstFinding());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static String amount(long units) {
        return Decimals.text(units, UNIT_EXPONENT);
    }
}

package io.lockstep.statemachine.wire;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.TermsChangeInfoDecoder;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.TermsChange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Describes a change of margin terms or of the reporting asset to its approver. */
public final class TermsText {
    private static final int PPM_AS_PERCENT = -4;

    private TermsText() {}

    public static List<Long> values(TermsChangeInfoDecoder message) {
        final List<Long> values = new ArrayList<>();
        message.values().forEach(each -> values.add(each.value()));
        return values;
    }

    public static String of(TermsChange change, IntFunction<String> assetNames) {
        return switch (change) {
            case TermsChange.Margin to -> "margin becomes " + to.mode() + " with leverage " + to.leverage();
            case TermsChange.Leverage to -> leverage(to.mode().name(), to.leverage());
            case TermsChange.Resumption to ->
                IntStream.range(0, to.wallets())
                                .mapToObj(wallet -> difference(to, wallet))
                                .collect(Collectors.joining())
                        + "the halted shards resume";
            case TermsChange.Adoption to ->
                (to.ownerId() == SyntheticOrder.NO_STRATEGY ? "the operator" : "strategy " + to.ownerId()) + " adopts "
                        + Decimals.plain(to.lots(), to.quantityExponent()) + " at "
                        + Decimals.plain(to.priceTicks(), to.priceExponent())
                        + (to.stopTicks() == 0
                                ? ""
                                : " with the stop " + Decimals.plain(to.stopTicks(), to.priceExponent()));
            case TermsChange.ReportingAsset to -> "the reporting asset becomes " + assetNames.apply(to.assetId());
            case TermsChange.Brackets to ->
                "the margin brackets of instrument " + to.instrumentId() + " become "
                        + IntStream.range(0, to.brackets().size())
                                .mapToObj(tier -> bracket(to.brackets(), tier))
                                .collect(Collectors.joining(","));
        };
    }

    private static String bracket(MarginBrackets brackets, int tier) {
        return Decimals.plain(brackets.floorUnits(tier), Instrument.UNIT_EXPONENT) + ":"
                + Decimals.plain(brackets.maintenancePpm(tier), PPM_AS_PERCENT) + "%:"
                + Decimals.plain(brackets.deductionUnits(tier), Instrument.UNIT_EXPONENT);
    }

    static String leverage(String mode, int leverage) {
        return leverage == 0
                ? "accept the venue's leverage"
                : "set " + mode + " margin with leverage " + leverage + " at the venue";
    }

    private static String difference(TermsChange.Resumption change, int wallet) {
        final UnsafeBuffer asset = new UnsafeBuffer(new byte[Long.BYTES + Integer.BYTES]);
        AssetBytes.put(asset, 0, change.assetHead(wallet), change.assetTail(wallet));
        return "the ledger is corrected by " + Decimals.plain(change.differenceUnits(wallet), Instrument.UNIT_EXPONENT)
                + " " + asset.getStringWithoutLengthUtf8(0, asset.capacity()).replace("\0", "") + ", ";
    }
}

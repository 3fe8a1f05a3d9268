package io.lockstep.marketfiles.order;

import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;

/** Reports funding rates that are probably in another unit, such as percent without the sign. */
final class FundingRateCheck {
    /** 4%, which is above the usual caps of exchanges. */
    private static final long MAX_PPB = 40_000_000;

    /** 0.3%, which is 30 times the usual rate: single payments reach it, but not most of a series. */
    private static final long HIGH_PPB = 3_000_000;

    private static final int MIN_PAYMENTS = 10;
    private static final int PERCENT_DECIMALS = 7;

    /** Positions among the values of a mark. */
    private static final int MARK_RATE = 2;

    private static final int MARK_NEXT_FUNDING = 3;

    private static final class Rates {
        private long count;
        private long highCount;
        private long lastDueNs;
        private long extremePpb;
        private long extremeNs;
    }

    private final List<SourceInstrument> instruments;
    private final Rates[] rates;

    FundingRateCheck(List<SourceInstrument> instruments) {
        this.instruments = instruments;
        rates = new Rates[instruments.size()];
        Arrays.setAll(rates, _ -> new Rates());
    }

    void add(MarketEvent event) {
        if (event.kind() == MarketEvent.Kind.FUNDING) {
            add(event, event.value(0), event.timeNs());
        } else if (event.kind() == MarketEvent.Kind.MARK) {
            add(event, event.value(MARK_RATE), event.value(MARK_NEXT_FUNDING));
        }
    }

    private void add(MarketEvent event, long ratePpb, long dueNs) {
        final Rates own = rates[event.instrument()];
        if (dueNs != own.lastDueNs && ratePpb != 0) {
            own.lastDueNs = dueNs;
            own.count++;
            own.highCount += Math.abs(ratePpb) >= HIGH_PPB ? 1 : 0;
        }
        if (Math.abs(ratePpb) > Math.abs(own.extremePpb)) {
            own.extremePpb = ratePpb;
            own.extremeNs = event.timeNs();
        }
    }

    void addRemarks(List<String> remarks) {
        for (int i = 0; i < rates.length; i++) {
            final Rates own = rates[i];
            if (Math.abs(own.extremePpb) > MAX_PPB || (own.count >= MIN_PAYMENTS && 2 * own.highCount > own.count)) {
                remarks.add(instruments.get(i).name().qualified() + ": implausible funding rates: " + own.highCount
                        + " of "
                        + own.count + " reach " + percent(HIGH_PPB) + ", with " + percent(own.extremePpb) + " at "
                        + EventText.time(own.extremeNs) + ". A rate is a fraction for one payment, usually 0.0001."
                        + " If the file has percentages, add (%) to the column's name");
            }
        }
    }

    private static String percent(long ppb) {
        return BigDecimal.valueOf(ppb, PERCENT_DECIMALS).stripTrailingZeros().toPlainString() + "%";
    }
}

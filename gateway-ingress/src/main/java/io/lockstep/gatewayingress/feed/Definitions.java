package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.InstrumentQueryEncoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.InstrumentInfoDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.process.log.LogWriter;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the log what the instruments are. Before, it asks in which ticks and lots the log counts them already; an instrument that
 * is new to it gets units with room for finer steps. What cannot be counted so is left out, and the operator is told.
 */
final class Definitions {
    private static final Logger LOG = LoggerFactory.getLogger(Definitions.class);
    private static final int ROOM = 8;

    private final LogWriter writer;
    private final SettledMarket market;
    private final InstrumentQueryEncoder query = new InstrumentQueryEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final InstrumentInfoDecoder info = new InstrumentInfoDecoder();
    private final InputRejectedDecoder rejected = new InputRejectedDecoder();

    private final Queue<FeedInstrument> toAsk = new ArrayDeque<>();
    private final Queue<FeedInstrument> toDefine = new ArrayDeque<>();

    /** By the numbers of the inputs that have no answer yet. */
    private final Map<Long, FeedInstrument> asked = new HashMap<>();

    private final Map<Long, FeedInstrument> defined = new HashMap<>();
    private final StandIns standIns = new StandIns();

    private IntConsumer suspect = _ -> {};
    private boolean isBegun;

    Definitions(LogWriter writer, SettledMarket market, List<FeedInstrument> instruments) {
        this.writer = writer;
        this.market = market;
        add(instruments);
    }

    /** Defines further instruments. Their market data must wait until {@link #isIdle}. */
    void add(List<FeedInstrument> instruments) {
        instruments.forEach(this::dropStandIn);
        toAsk.addAll(instruments);
    }

    /** Whether the engine has responded to every query and definition. */
    boolean isIdle() {
        return toAsk.isEmpty() && asked.isEmpty() && toDefine.isEmpty() && defined.isEmpty();
    }

    /** @param action takes an instrument that the leader describes without a query, because its venue has rejected an order */
    void onSuspect(IntConsumer action) {
        suspect = action;
    }

    StandIns standIns() {
        return standIns;
    }

    /** An instrument has other rules now. */
    void change(FeedInstrument instrument) {
        dropStandIn(instrument);
        toDefine.add(instrument);
    }

    /** A stand-in whose units arrive later would stop entries again. */
    private void dropStandIn(FeedInstrument successor) {
        final Predicate<FeedInstrument> isStandIn =
                each -> each.instrumentId() == successor.instrumentId() && StandIns.isStandIn(each);
        toAsk.removeIf(isStandIn);
        asked.values().removeIf(isStandIn);
    }

    /** Says what there is to say. @return whether the log has answered all that was said first: markets may be told then */
    boolean poll() {
        forgetAnswered();
        for (FeedInstrument next = standIns.nextQuestion(); next != null; next = standIns.nextQuestion()) {
            toAsk.add(next);
        }
        while (!toAsk.isEmpty() && writer.hasRoom(ROOM)) {
            final FeedInstrument next = toAsk.remove();
            asked.put(writer.commit(writer.begin(query).instrumentId(next.instrumentId())), next);
        }
        while (!toDefine.isEmpty() && writer.hasRoom(ROOM)) {
            define(toDefine.remove());
        }
        isBegun |= isIdle();
        return isBegun;
    }

    /** An answer that died with a leader comes without what was asked for: then it is asked again. */
    private void forgetAnswered() {
        if (!asked.isEmpty() || !defined.isEmpty()) {
            final long answered = writer.acknowledged();
            defined.keySet().removeIf(sequence -> sequence <= answered);
            asked.entrySet().removeIf(entry -> entry.getKey() <= answered && toAsk.add(entry.getValue()));
        }
    }

    private void define(FeedInstrument instrument) {
        final long sequence = writer.lastSequence() + 1; // of the definition: a rejection of its filters is harmless
        if (!LogNames.fit(instrument)) {
            LOG.error(
                    "{} of {} is skipped: its names exceed the log's length limit",
                    instrument.symbol(),
                    instrument.venue());
            standIns.ask(new InstrumentKey(instrument.instrumentId(), instrument.venue(), instrument.symbol()));
        } else if (market.define(instrument)) {
            defined.put(sequence, instrument);
        } else {
            LOG.error(
                    "{} of {} is skipped: the venue's price step is now finer than a tick of this cell's"
                            + " log. See ops/runbooks/no-orders.md",
                    instrument.symbol(),
                    instrument.venue());
        }
    }

    /** What the cluster says to the feed's session; to be told before the writer is. */
    void onMessage(DirectBuffer buffer, int offset) {
        header.wrap(buffer, offset);
        if (header.templateId() == InstrumentInfoDecoder.TEMPLATE_ID) {
            info.wrapAndApplyHeader(buffer, offset, header);
            onUnits(info.instrumentId(), new Units(info.priceExponent(), info.quantityExponent()));
        } else if (header.templateId() == InputRejectedDecoder.TEMPLATE_ID) {
            rejected.wrapAndApplyHeader(buffer, offset, header);
            if (rejected.sourceId() == writer.sourceId()) {
                onRejection(rejected.sequence(), rejected.reason());
            }
        }
    }

    private void onUnits(int instrumentId, Units units) {
        final boolean wasAsked = asked.values().removeIf(instrument -> {
            if (instrument.instrumentId() != instrumentId) {
                return false;
            }
            market.settle(instrumentId, units);
            if (!StandIns.isStandIn(instrument)) {
                toDefine.add(instrument);
            } else if (info.symbol().equals(instrument.symbol())
                    && info.venue().name().equals(instrument.venue().name())) {
                LOG.warn(
                        "{} of {} continues with its last trading rules, and takes no entries",
                        instrument.symbol(),
                        instrument.venue());
                toDefine.add(standIns.onUnits(instrument, units));
            }
            return true;
        });
        if (!wasAsked) {
            suspect.accept(instrumentId);
        }
    }

    private void onRejection(long sequence, RejectReason reason) {
        if (reason == RejectReason.SEQUENCE_GAP || reason == RejectReason.UNKNOWN_SOURCE) {
            return; // it comes again
        }
        final FeedInstrument unknown = asked.remove(sequence);
        if (unknown != null && !StandIns.isStandIn(unknown)) {
            if (reason
                    != RejectReason
                            .UNKNOWN_INSTRUMENT) { // an older log tells feeds nothing, and counts as the rules do
                market.settle(unknown.instrumentId(), Units.of(unknown));
            }
            toDefine.add(unknown);
        }
        final FeedInstrument refused = defined.remove(sequence);
        // Before level 11 the engine rejects a stand-in, and keeps the last rules too.
        if (refused != null && !StandIns.isStandIn(refused)) {
            market.forget(refused.instrumentId());
            standIns.ask(new InstrumentKey(refused.instrumentId(), refused.venue(), refused.symbol()));
            LOG.error(
                    "{} of {} is skipped: the engine rejected its definition ({}). {}",
                    refused.symbol(),
                    refused.venue(),
                    reason,
                    reason == RejectReason.CONFLICTING_DEFINITION
                            ? "Instrument " + refused.instrumentId()
                                    + " is defined differently in the log, or the venue changed its tick or lot size. See"
                                    + " ops/runbooks/no-orders.md"
                            : "");
        }
    }
}

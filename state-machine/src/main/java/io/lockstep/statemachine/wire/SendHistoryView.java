package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.LeaseRequestDecoder;
import io.lockstep.statemachine.engine.SendHistory;

/** The send history in a lease request. Requests of older gateways are shorter, and report none. */
final class SendHistoryView implements SendHistory {
    private final LeaseRequestDecoder request;

    SendHistoryView(LeaseRequestDecoder request) {
        this.request = request;
    }

    @Override
    public long journalSinceNs() {
        return request.encodedLength() < LeaseRequestDecoder.supportsOwnerTagsEncodingOffset()
                ? 0
                : request.journalSinceNs();
    }

    @Override
    public long highestSentOrderId() {
        return request.highestSentOrderId();
    }

    @Override
    public long lastSentOrderId() {
        return request.lastSentOrderId();
    }

    @Override
    public int lastSentAttempt() {
        return request.lastSentAttempt();
    }

    @Override
    public long unissuedOrderId() {
        return request.unissuedOrderId();
    }
}

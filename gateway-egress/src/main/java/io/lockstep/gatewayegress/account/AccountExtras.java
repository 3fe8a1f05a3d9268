package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.outbox.BalanceInfoDecoder;
import io.lockstep.codecs.outbox.LeaseBookmarkDecoder;
import io.lockstep.codecs.outbox.LeaseLeverageDecoder;
import io.lockstep.codecs.outbox.MarginMode;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.gatewayegress.outbox.LeaseExtras;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Takes an account's bookmark and leverage requests from the engine, and reports its status with each renewal. */
final class AccountExtras implements LeaseExtras {
    private final int accountId;
    private final int cell;
    private final VenueSession session;
    private final Map<Integer, VenueShard> shards;
    private final ReportWriter reports;
    private final AccountBooks books;
    private final MarginReporter margins;
    private final LeverageSetter leverage;
    private final LostPositions lostPositions;
    private final UncoveredPositions uncovered;
    private @Nullable AccountWatch watch;
    private int notSentCode;
    private List<Integer> obstructedShards = List.of();

    /** @param shards a live view */
    AccountExtras(
            int accountId,
            int cell,
            VenueSession session,
            Map<Integer, VenueShard> shards,
            ReportWriter reports,
            AccountBooks books,
            MarginReporter margins) {
        this.accountId = accountId;
        this.cell = cell;
        this.session = session;
        this.shards = shards;
        this.reports = reports;
        this.books = books;
        this.margins = margins;
        leverage = new LeverageSetter(session, reports, margins);
        lostPositions = new LostPositions(cell, session, shards.values());
        uncovered = new UncoveredPositions(reports, shards.keySet());
    }

    UncoveredPositions uncovered() {
        return uncovered;
    }

    AccountWatch watch(AccountGateway gateway, Refusals refusals, SpotFundsReporter funds) {
        books.readMissedTransfers(gateway::isTrading);
        refusals.onSuspect(shard -> margins.refresh(shard.symbol()));
        refusals.onSuspect(funds::refresh);
        watch = new AccountWatch(
                gateway,
                (ProtocolSession) session,
                books.unreadable(),
                refusals,
                new AccountSurvey(accountId, cell, session, shards.values(), lostPositions, books.unreadable()),
                books.outsideTrades(),
                books.missedFills());
        return watch;
    }

    @Override
    public void onLease(Runnable renew) {
        reports.onFirstComparison(() -> {
            if (watch != null && !books.hasMark()) {
                renew.run();
            }
        });
    }

    @Override
    public void onMarginMode(VenueShard shard, boolean isIsolated) {
        session.useMarginMode(shard, isIsolated);
    }

    /** Every lease begins with a reconciliation. */
    @Override
    public void describe(LeaseRequestEncoder request) {
        notSentCode = watch == null ? 0 : NotSentCause.NOT_READY.code();
        obstructedShards = List.of();
        request.notSentCode((short) notSentCode);
    }

    @Override
    public boolean pollStatus(long nowNs) {
        final int reportedCode = notSentCode;
        final List<Integer> reportedShards = obstructedShards;
        notSentCode = watch == null ? 0 : watch.notSentCode(nowNs);
        obstructedShards = watch != null && notSentCode == NotSentCause.EXITS_ONLY.code()
                ? watch.obstructedShards(nowNs)
                : List.of();
        return notSentCode != reportedCode || !obstructedShards.equals(reportedShards);
    }

    @Override
    public void describe(LeaseRenewEncoder renewal) {
        if (watch != null) {
            renewal.comparedNs(reports.comparedNs())
                    .hasBookmark((short) (books.hasMark() && !books.isRecovering() ? 1 : 0))
                    .notSentCode((short) notSentCode)
                    .isRefused((short) (watch.problem().isEmpty() ? 0 : 1));
            final var group = renewal.obstructedShardsCount(obstructedShards.size());
            obstructedShards.forEach(shardId -> group.next().shardId(shardId));
        }
    }

    @Override
    public boolean onMessage(long nowNs, MessageHeaderDecoder header, DirectBuffer buffer, int offset) {
        uncovered.onMessage(header, buffer, offset);
        if (header.templateId() == BalanceInfoDecoder.TEMPLATE_ID) {
            books.ledger().onBalance(new BalanceInfoDecoder().wrapAndApplyHeader(buffer, offset, header));
        }
        if (header.templateId() == LeaseBookmarkDecoder.TEMPLATE_ID) {
            final var message = new LeaseBookmarkDecoder().wrapAndApplyHeader(buffer, offset, header);
            if (message.accountId() == accountId) {
                final HistoryMark mark = HistoryMark.of(message);
                books.onMark(mark);
                lostPositions.onMark(nowNs, mark);
            }
            return message.accountId() == accountId;
        }
        return header.templateId() == LeaseLeverageDecoder.TEMPLATE_ID
                && onLeverage(nowNs, new LeaseLeverageDecoder().wrapAndApplyHeader(buffer, offset, header));
    }

    private boolean onLeverage(long nowNs, LeaseLeverageDecoder m) {
        final VenueShard shard = shards.get(m.shardId());
        if (m.accountId() == accountId && shard != null && reports.holds(m.epoch())) {
            final boolean isIsolated = m.marginMode() == MarginMode.ISOLATED;
            if (m.isPending() == 0) {
                session.useMarginMode(shard, isIsolated);
            } else {
                leverage.onRequest(
                        nowNs, new LeverageSetter.Request(shard, m.epoch(), m.requestId(), isIsolated, m.leverage()));
            }
        }
        return m.accountId() == accountId;
    }
}

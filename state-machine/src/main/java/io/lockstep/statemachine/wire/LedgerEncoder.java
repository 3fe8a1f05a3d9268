package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.BalanceInfoEncoder;
import io.lockstep.codecs.outbox.ChangeKind;
import io.lockstep.codecs.outbox.LedgerChangeProposedEncoder;
import io.lockstep.codecs.outbox.LedgerEndEncoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.ToleranceChangedEncoder;
import io.lockstep.statemachine.engine.LedgerOutputs;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.Comparison;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.risk.PendingChange;

/** Encodes the outputs about corrections and tolerances. */
abstract class LedgerEncoder extends EventEncoder implements LedgerOutputs {
    private final LedgerChangeProposedEncoder proposed = new LedgerChangeProposedEncoder();
    private final ToleranceChangedEncoder toleranceChanged = new ToleranceChangedEncoder();
    private final BalanceInfoEncoder balanceInfo = new BalanceInfoEncoder();
    private final LedgerEndEncoder ledgerEnd = new LedgerEndEncoder();

    LedgerEncoder(OutputChain chain, OutputSink sink) {
        super(chain, sink);
    }

    @Override
    public void ledgerChangeProposed(PendingChange change, Assets assets) {
        ledgerChangeInfo(OutputSink.EVENT, change, assets);
    }

    @Override
    public void ledgerChangeInfo(long sessionId, PendingChange change, Assets assets) {
        final PendingChange.LedgerChange wanted = (PendingChange.LedgerChange) change.wanted();
        proposed.wrapAndApplyHeader(buffer, 0, header)
                .changeId(change.changeId())
                .kind(ChangeKind.get(WireEnums.code(wanted.kind())))
                .accountId(wanted.scopeId())
                .shardId(wanted.shardId())
                .amount(wanted.amount())
                .priceTicks(wanted.priceTicks())
                .person(change.person());
        putAsset(LedgerChangeProposedEncoder.assetEncodingOffset(), assets, wanted.assetId());
        ReasonBytes.put(
                buffer, proposed.offset() + LedgerChangeProposedEncoder.reasonEncodingOffset(), wanted.reason());
        say(sessionId, proposed.encodedLength());
    }

    @Override
    public void toleranceChanged(LedgerAccount wallet, long oldUnits, Assets assets) {
        toleranceChanged
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(wallet.ownerId())
                .oldUnits(oldUnits)
                .newUnits(wallet.comparison().toleranceUnits());
        putAsset(ToleranceChangedEncoder.assetEncodingOffset(), assets, wallet.assetId());
        say(OutputSink.EVENT, toleranceChanged.encodedLength());
    }

    @Override
    public void walletInfo(long sessionId, LedgerAccount wallet, long toleranceUnits, Assets assets) {
        balanceInfo
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(wallet.ownerId())
                .shardId(Shard.NONE)
                .amount(wallet.lowUnits())
                .wraps(wallet.wraps())
                .difference(wallet.comparison().differenceUnits())
                .toleranceUnits(toleranceUnits)
                .isCompared(SnapshotRows.flag(wallet.isOpened()))
                .isDifferenceExact(SnapshotRows.flag(wallet.comparison().isDifferenceExact()));
        putAsset(BalanceInfoEncoder.assetEncodingOffset(), assets, wallet.assetId());
        say(sessionId, balanceInfo.encodedLength());
    }

    @Override
    public void positionInfo(long sessionId, Shard shard, Comparison comparison) {
        balanceInfo
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(shard.account().accountId())
                .shardId(shard.shardId())
                .amount(shard.position().lots())
                .wraps(0)
                .difference(comparison.differenceUnits() / shard.instrument().unitsPerLot())
                .toleranceUnits(0)
                .isCompared(SnapshotRows.flag(true))
                .isDifferenceExact(SnapshotRows.flag(comparison.isDifferenceExact()));
        AssetBytes.put(buffer, balanceInfo.offset() + BalanceInfoEncoder.assetEncodingOffset(), 0, 0);
        say(sessionId, balanceInfo.encodedLength());
    }

    @Override
    public void ledgerEnd(long sessionId, int count) {
        ledgerEnd.wrapAndApplyHeader(buffer, 0, header).count(count);
        say(sessionId, ledgerEnd.encodedLength());
    }

    private void putAsset(int fieldOffset, Assets assets, int assetId) {
        AssetBytes.put(
                buffer, MessageHeaderEncoder.ENCODED_LENGTH + fieldOffset, assets.head(assetId), assets.tail(assetId));
    }
}

package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.ShardAccounts;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.risk.SpotFunds;
import io.lockstep.statemachine.engine.strategy.Parameter;

/** A portfolio's equity and cash, in 10^-8 of its settlement asset; {@link Money#OVERFLOW} while a balance is not known. */
public final class PortfolioFunds {

    private static final long PPB = 1_000_000_000L;

    private final StrategyPortfolio portfolio;
    private final Parameter capital;

    /** One shard of each account. */
    private final Slots<Shard> wallets = new Slots<>();

    /** @param capital the strategy's allocation; 0 stands for all the cash of its accounts */
    PortfolioFunds(StrategyPortfolio portfolio, Parameter capital) {
        this.portfolio = portfolio;
        this.capital = capital;
        final Slots<Shard> byAccount = new Slots<>();
        for (PortfolioLeg leg : portfolio.legs()) {
            final int accountId = leg.shard().account().accountId();
            if (byAccount.find(accountId) == null) {
                byAccount.put(accountId, leg.shard());
                wallets.add(leg.shard());
            }
        }
    }

    /** The strategy's allocation; 0 stands for all the cash of its accounts. */
    public long capitalUnits() {
        return capital.get();
    }

    public long equityUnits() {
        long sum = capital.get() == 0
                ? 0
                : capital.get() + portfolio.rules().pairs().removedPnlUnits();
        for (int i = 0; capital.get() == 0 && i < wallets.end(); i++) {
            final ShardAccounts accounts = wallets.get(i).accounts();
            if (!accounts.isWalletKnown()) {
                return Money.OVERFLOW;
            }
            sum += accounts.walletUnits();
        }
        for (PortfolioLeg leg : portfolio.legs()) {
            if (capital.get() > 0) {
                sum += leg.pnlUnits();
            } else if (leg.position().units() != 0) {
                final long valueUnits = leg.valueUnits();
                sum += isSpot(leg.shard())
                        ? valueUnits
                        : valueUnits - leg.position().costUnits();
            }
        }
        return sum;
    }

    /** Equity less spot positions, the margin of derivative positions, and the strategy's open spot purchases. */
    public long cashUnits() {
        long cash = equityUnits();
        if (cash == Money.OVERFLOW) {
            return cash;
        }
        for (PortfolioLeg leg : portfolio.legs()) {
            cash -= Math.abs(leg.position().valueUnits(leg.priceTicks()))
                    / Math.max(1, leg.shard().leverage());
        }
        final SyntheticOrders orders = portfolio.orders();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            cash -= order.strategyId() == portfolio.strategyId() ? reservedUnits(order) : 0;
        }
        for (PortfolioLeg leg : portfolio.legs()) {
            cash -= waitingUnits(leg);
        }
        return cash;
    }

    /** The value of a spot purchase that waits in the engine, for which the wallet reserves nothing yet. */
    private static long waitingUnits(PortfolioLeg leg) {
        final SyntheticOrder order = TargetLimits.waiting(leg);
        return order == null || order.side() != Side.BUY || !isSpot(leg.shard())
                ? 0
                : Math.max(0, leg.shard().instrument().notionalUnits(order.priceTicks(), order.leavesLots()));
    }

    /** The largest spot purchase for a leg's target that the wallet and the allocation can pay for. */
    long affordableLots(PortfolioLeg leg, SpotFunds funds) {
        final Shard shard = leg.shard();
        return affordableLots(
                shard,
                Math.max(shard.book().askTicks(), leg.target().limit().ticks()),
                Money.sum(freeUnits(shard, funds), -costsOfWaitingPurchases(shard)),
                capital.get() > 0 ? costsOfOpenPurchases() : 0);
    }

    /** Whether a spot purchase would spend what waiting ones need. The risk checks count only the orders that were sent. */
    boolean takesWaitingCash(PortfolioLeg leg, long lots, SpotFunds funds) {
        final Shard shard = leg.shard();
        final long waitingUnits =
                lots > 0 && isSpot(shard) && shard.accounts().isWalletKnown() ? costsOfWaitingPurchases(shard) : 0;
        final long ticks = leg.target().limit().isSet()
                ? leg.target().limit().ticks()
                : shard.book().askTicks();
        return waitingUnits > 0
                && SpotFunds.neededUnits(shard, Side.BUY, ticks, lots, 0)
                        > Money.sum(freeUnits(shard, funds), -waitingUnits);
    }

    private static long freeUnits(Shard shard, SpotFunds funds) {
        return Money.sum(shard.accounts().walletUnits(), -funds.reservedUnits(shard, Side.BUY, true));
    }

    private long costsOfWaitingPurchases(Shard shard) {
        long sum = 0;
        for (PortfolioLeg leg = portfolio.nextBusy(null); leg != null; leg = portfolio.nextBusy(leg)) {
            if (leg.shard().account() == shard.account()) {
                sum = Money.sum(
                        sum,
                        Money.multiplyDivide(
                                waitingUnits(leg), Money.PPM + leg.shard().takerFeePpm(), Money.PPM));
            }
        }
        return sum;
    }

    long affordableLots(Shard shard, long ticks, long freeWalletUnits, long openCostsUnits) {
        long free = shard.accounts().isWalletKnown() ? freeWalletUnits : Long.MAX_VALUE / 4;
        if (capital.get() > 0) {
            free = Math.min(free, cashUnits() - openCostsUnits);
        }
        final long costPpm = Money.PPM + shard.takerFeePpm() + SpotFunds.HEADROOM_PPM;
        return OrderSizes.lotsWorth(shard, Money.multiplyDivide(Math.max(0, free), Money.PPM, costPpm), ticks);
    }

    private long costsOfOpenPurchases() {
        long sum = 0;
        final SyntheticOrders orders = portfolio.orders();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final long units = order.strategyId() == portfolio.strategyId() ? reservedUnits(order) : 0;
            sum += units == 0 ? 0 : Math.max(units, SpotFunds.reservedUnits(order)) - units;
        }
        return sum;
    }

    /** The position that has a weight, in parts per billion of equity; {@link Money#OVERFLOW} without a price or balance. */
    public long lotsOfWeight(PortfolioLeg leg, long weightPpb) {
        final long equityUnits = equityUnits();
        final long amountUnits = Money.multiplyDivide(Math.max(0, equityUnits), weightPpb, PPB);
        return equityUnits != Money.OVERFLOW && amountUnits != Money.OVERFLOW && leg.priceTicks() > 0
                ? OrderSizes.lotsWorth(leg.shard(), amountUnits, leg.priceTicks())
                : Money.OVERFLOW;
    }

    static long reservedUnits(SyntheticOrder order) {
        if (order.side() != Side.BUY || !isSpot(order.shard())) {
            return 0;
        }
        final long priceTicks = order.priceTicks() > 0
                ? order.priceTicks()
                : order.shard().book().askTicks();
        return Math.max(0, order.shard().instrument().notionalUnits(priceTicks, order.reservedLots()));
    }

    private static boolean isSpot(Shard shard) {
        return shard.instrument().kind().isSpot();
    }
}

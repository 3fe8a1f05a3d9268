package io.lockstep.simulation.stops;

import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.codecs.outbox.OrderType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** An order: what its request entitles the user to, and what its events have reported since. */
final class Order {
    enum Role {
        PLAIN,
        STOP,
        TARGET,
        CLOSE,
        BACKSTOP
    }

    final long id;
    /** 1 buys, -1 sells. */
    final int side;

    Role role;
    Holding holding;
    UserView.Terms terms;

    // From the request.
    TriggerBy triggerBy = TriggerBy.QUOTE;
    long triggerTicks;
    long trailingPpm;
    long limitTicks;
    long expiresNs;

    /** The most that an operator has asked for; 0 if the checker has seen no request. */
    long requestedLots;

    /** Whether any price has reached its trigger, including those that need not trigger it. */
    boolean hasSeenTrigger;
    /** The worst quote since it was placed, negative for a sale. */
    long worstSignedTicks = Long.MIN_VALUE;

    /** Whether its price has passed this stop since its entry ended. */
    boolean isPassedAfterEntry;

    /** Whether it was for more than the net position, which {@code close --shard} never asks for. */
    boolean exceedsShard;

    /** The quantity of an amendment during the current attempt; 0 without one. */
    long amendedLots;
    /** What an exit must still close, if its owner holds that much. */
    long promisedLots;
    /** The further quantity that it may open (rule 5). */
    long entryLots;

    /** How much of its entry part has come to protect a position whose remainder was uncertain. */
    long convertedLots;
    /** The further quantity that covers unowned coins (rule 5). */
    long walletLots;

    /** The fewest unowned coins since it triggered. Coins that arrive later need not be sold (rule 4). */
    long dueWalletLots = Long.MAX_VALUE;

    /** The quantity of a strategy's new exit, until the outputs before it have been applied. */
    long undividedLots;

    @Nullable
    Order parent;

    @Nullable
    Order partner;

    final List<Order> children = new ArrayList<>();
    /** Whether a command has allowed it to end. */
    boolean isReleased;

    boolean awaitsLeverage;

    /** Under an earlier backstop distance. */
    boolean hasReachedBackstop;

    /** Whether it is released only because the level before a raise may be ending it. */
    boolean mayEndWithAttempt;

    @Nullable
    Order successor;
    /** Whether a fill of this entry has added to a position. */
    boolean hasAdded;

    boolean isTriggered;
    /** Whether its position has been flat, so that it must end (rule 6). */
    boolean isObsolete;

    // From the events.
    long priceTicks;
    long leavesLots;
    long filledLots;
    long unfilledLots;
    boolean isEnded;

    boolean isEndedBelowMinimum;
    boolean isWaiting = true;
    boolean hasReason;
    int attempt;
    /** When it was last reported as PENDING. */
    long pendingNs;
    /** What its attempt can still trade at the venue. */
    long liveLots;

    long sentTicks;

    /** Whether its attempt is good till cancelled. */
    boolean mayRest;

    /** The shard's number of fills when it was first sent. */
    long fillsBefore;
    /** Whether its attempt opened nothing when it was sent. */
    boolean wasReducing;

    boolean wasForWallet;
    boolean wasReduceOnlyBeforeRaise;

    /** Whether the venue lets its attempt only reduce. */
    boolean isSentReduceOnly;
    /** Whether its attempt is for the wallet's part, which follows the position's. */
    boolean sellsWallet;

    /** The attempt that passed the risk checks without needing a budget. It may then wait for a backstop's cancellation. */
    int unbudgetedAttempt;

    boolean isAccepted;
    boolean isCancelling;
    /** Whether an order had to wait for this backstop before the venue confirmed it. Only then can its cancellation be sent. */
    boolean isDisplaced;

    /** Whether this attempt of a take-profit has met a due exit, or was cancelled without a position. */
    boolean hasGivenWay;

    /** Whether this take-profit covered a position at the last review. */
    boolean hadPosition;
    /** Whether its position shrank during this attempt, for a reason that the engine could not prevent. */
    boolean isOvertaken;

    Order(long id, int side, Role role, Holding holding, UserView.Terms terms) {
        this.id = id;
        this.side = side;
        this.role = role;
        this.holding = holding;
        this.terms = terms;
        triggerTicks = terms.triggerTicks();
    }

    /** An exit may continue under a new id (rule 8). */
    void succeed(Order ended) {
        triggerBy = ended.triggerBy;
        triggerTicks = ended.triggerTicks;
        trailingPpm = ended.trailingPpm;
        limitTicks = ended.limitTicks;
        expiresNs = ended.expiresNs;
        promisedLots = ended.promisedLots;
        entryLots = ended.entryLots;
        walletLots = ended.walletLots;
        dueWalletLots = ended.dueWalletLots;
        follow(ended.parent);
        isTriggered = ended.isTriggered;

        hasSeenTrigger = ended.hasSeenTrigger;
        worstSignedTicks = ended.worstSignedTicks;
        hasReachedBackstop = ended.hasReachedBackstop;
        partner = ended.partner;
        if (partner != null) {
            partner.partner = this;
        }
        isReleased = ended.isReleased;
        mayEndWithAttempt = ended.mayEndWithAttempt;
        ended.isReleased = true;
        ended.successor = this;
    }

    void follow(@Nullable Order entry) {
        parent = entry;
        if (entry != null) {
            entry.children.add(this);
        }
    }

    /** Its exits cover what a fill has added (rule 4). The stop of an OTO that has added nothing is a stop entry (rule 5). */
    void sizeChildren(long lots, long addedLots) {
        hasAdded |= addedLots > 0;
        for (Order child : children) {
            child.promisedLots += Math.min(addedLots, lots);
            child.entryLots = child.partner == null && !hasAdded ? filledLots + lots : 0;
        }
    }

    /** An assignment or a level raise can give it to another owner. */
    void readOwner(UserView view) {
        holding.orders.remove(this);
        holding = holding.shard.holding(view.order(id).holder());
        holding.orders.add(this);
    }

    boolean isExit() {
        return role != Role.PLAIN;
    }

    /** A stop entry counts once it has triggered, and a stop-and-reverse at the venue once it has nothing left to close. */
    boolean isOpenEntry() {
        final boolean onlyOpens =
                isTriggered && entryLots > 0 && liveLots > 0 && holding.shard.inSteps(heldLots()) == 0;
        return !isEnded && (onlyOpens || !terms.onlyReduces()) && (!isExit() || (entryLots > 0 && !isWaiting));
    }

    boolean isArmed() {
        return !isTriggered && terms.type() != OrderType.LIMIT && terms.type() != OrderType.MARKET;
    }

    /** Its open quantity once the venue has confirmed an amendment. */
    long wantedLots() {
        return amendedLots > 0 && liveLots > 0 ? Math.max(0, amendedLots - filledLots) : leavesLots;
    }

    /** A cancellation replaces an entry's pending amendment, even before it can be sent. */
    void onEntriesCancelled() {
        amendedLots = isExit() ? amendedLots : 0;
    }

    boolean isShardClose() {
        return role == Role.PLAIN && holding.isOperator() && terms.type() == OrderType.MARKET && terms.isReduceOnly();
    }

    /** Whether it is to trade now, rather than at some price. */
    boolean isDue() {
        return !isEnded && role != Role.BACKSTOP && (terms.type() == OrderType.MARKET || isTriggered);
    }

    boolean awaitsVenue() {
        return liveLots > 0 && (!isAccepted || isCancelling || sentTicks == 0);
    }

    /** Whether it is a backstop that is being cancelled, or must be for a due exit once the venue has confirmed it. */
    boolean isYieldingBackstop() {
        return role == Role.BACKSTOP
                && (isCancelling || holding.sum(side, each -> each.isDue() && each.isDeferred(), _ -> 1) > 0);
    }

    /** Whether its attempt has begun, but is not sent yet. */
    boolean isDeferred() {
        return !isEnded && !isWaiting && liveLots == 0;
    }

    /** Whether an immediate order waits for its next attempt after a failure. */
    boolean awaitsRetry() {
        return isWaiting && hasReason && attempt > 0 && !mayRest;
    }

    /** Whether it has triggered, and is at the venue with a limit that the quote has reached. */
    boolean isMarketable() {
        final long ticks = holding.shard.quoteTicks(side);
        return isTriggered && liveLots > 0 && ticks > 0 && side * (sentTicks - ticks) >= 0;
    }

    /** What its owner holds against it. */
    long heldLots() {
        return holding.against(side);
    }

    /** Whether it was overtaken, and a fill of this size takes coins from outside its position. */
    boolean isOvertakenFor(long lots) {
        return isOvertaken && (sellsWallet || lots > heldLots());
    }

    long owedWalletLots() {
        return walletLots == 0 ? 0 : Math.min(Math.min(walletLots, dueWalletLots), holding.shard.unownedLots());
    }

    long owedPositionLots() {
        return Math.min(promisedLots, heldLots());
    }

    /** The most that it may trade without opening a position. */
    long maxLots() {
        return holding.against(side) + (walletLots > 0 ? holding.shard.freeLots() : 0);
    }

    /** The quantity with which it can continue another exit (rule 8). */
    long surplusLots() {
        return role == Role.CLOSE
                ? leavesLots
                : role == Role.STOP ? Math.max(0, leavesLots - promisedLots - terms.extraLots()) : 0;
    }

    boolean offersOthersCoins() {
        final ShardRecord shard = holding.shard;
        return shard.isSpot
                && side < 0
                && !holding.isOperator()
                && liveLots > heldLots() + shard.freeLots()
                && shard.holdings.stream().anyMatch(each -> each != holding && shard.inSteps(each.lots()) > 0);
    }

    long owedLots() {
        return holding.shard.inSteps(owedPositionLots()) + holding.shard.inSteps(owedWalletLots());
    }

    void deduct(long ofPosition, long beyond) {
        promisedLots = Math.max(0, promisedLots - ofPosition);
        entryLots = Math.max(0, entryLots - beyond);
        walletLots = Math.max(0, walletLots - beyond);
        dueWalletLots = Math.max(0, dueWalletLots - beyond);
        if (successor != null) {
            successor.deduct(ofPosition, beyond);
        }
    }

    /** Its partner may be divided differently. What one part lacks is then taken from the other. */
    void onPartnerFill(long ofPosition, long beyond) {
        deduct(ofPosition + Math.max(0, beyond - entryLots - walletLots), beyond);
        if (leavesLots > 0 || isEnded) { // a successor has no quantity before its first event
            walletLots = Math.clamp(wantedLots() - ofPosition - beyond, 0, walletLots);
        }
    }

    void limitTo(long lots) {
        walletLots = Math.min(walletLots, lots);
        promisedLots = Math.clamp(lots - Math.min(walletLots + entryLots, terms.extraLots()), 0, promisedLots);
    }

    /** An order that waits for another attempt has survived the level raise, and the rules hold for it again. */
    void keepIfContinued() {
        if (mayEndWithAttempt && isWaiting && liveLots == 0 && successor == null) {
            mayEndWithAttempt = false;
            isReleased = false;
            limitTo(leavesLots);
        }
    }

    /** Its quantity is a maximum until it is due and no entry is open (rule 4). */
    void fixQuantityIfDue() {
        if (role == Role.STOP && isTriggered) {
            dueWalletLots = owedWalletLots();
            promisedLots = holding.enteringLots(side) > 0 ? promisedLots : holding.shard.inSteps(owedPositionLots());
        } else if (role == Role.TARGET
                && isTriggered
                && triggerTicks > 0
                && (holding.enteringLots(side) == 0 || (walletLots > 0 && heldLots() == 0))) {
            promisedLots = owedPositionLots();
        }
    }

    /** A trailing stop may have begun at the price before its request, so its reported trigger can be nearer than the checker's. */
    void noteReportedTrail() {
        isTriggered |= trailingPpm > 0 && parent == null && holding.shard.isSynced && isAtReportedTrigger();
    }

    /** A quote can trigger a stop before its feed is in sync, although it need not. */
    boolean mayHaveTriggered() {
        return isTriggered
                || (triggerBy == TriggerBy.QUOTE && (hasSeenTrigger || trailingPpm > 0) && isAtReportedTrigger());
    }

    private boolean isAtReportedTrigger() {
        final long ticks = holding.shard.ticks(triggerBy, side);
        return role == Role.STOP && ticks > 0 && terms.triggerTicks() > 0 && side * (ticks - terms.triggerTicks()) >= 0;
    }

    void notePrice() {
        worstSignedTicks = Math.max(worstSignedTicks, side * holding.shard.quoteTicks(side));
        hasSeenTrigger |=
                (role == Role.STOP ? side : -side) * (holding.shard.ticks(triggerBy, side) - triggerTicks) >= 0;
    }

    void onPrice(long ticks) {
        isPassedAfterEntry |= role == Role.STOP
                && parent != null
                && parent.isEnded
                && trailingPpm == 0
                && side * (ticks - triggerTicks) >= 0;
        if (isTriggered || (parent != null && promisedLots + (parent.isEnded ? entryLots : 0) + walletLots == 0)) {
            return;
        }
        if (trailingPpm > 0) {
            final long trailed = ticks + side * (ticks * trailingPpm / 1_000_000 + 1);
            triggerTicks = triggerTicks == 0 || side * (trailed - triggerTicks) < 0 ? trailed : triggerTicks;
        }
        isTriggered = triggerTicks > 0 && (role == Role.STOP ? side : -side) * (ticks - triggerTicks) >= 0;
    }

    String details() {
        return String.format(
                "%s: %s %+d at %d, promises %d + %d entry + %d wallet, %d at the venue%s",
                this,
                terms.type(),
                side * leavesLots,
                triggerTicks,
                promisedLots,
                entryLots,
                walletLots,
                liveLots,
                isTriggered ? ", triggered" : "");
    }

    @Override
    public String toString() {
        final String kind = walletLots > 0
                ? "wallet "
                : parent != null ? (partner == null ? "OTO " : "bracket ") : partner != null ? "OCO " : "";
        return kind + (role == Role.PLAIN ? "order" : role.name().toLowerCase(Locale.ROOT)) + " " + id + " of "
                + holding;
    }
}

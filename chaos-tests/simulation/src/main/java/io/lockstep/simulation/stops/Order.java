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

    final Role role;
    Holding holding;
    UserView.Terms terms;

    // From the request.
    TriggerBy triggerBy = TriggerBy.QUOTE;
    long triggerTicks;
    long trailingPpm;
    long limitTicks;
    long expiresNs;
    /** What an exit must still close, if its owner holds that much. */
    long promisedLots;
    /** The further quantity that it may open (rule 5). */
    long entryLots;
    /** The further quantity that covers unowned coins (rule 5). */
    long walletLots;

    /** The fewest unowned coins since it triggered. Coins that arrive later need not be sold (rule 4). */
    long dueWalletLots = Long.MAX_VALUE;

    @Nullable
    Order parent;

    @Nullable
    Order partner;

    final List<Order> children = new ArrayList<>();
    /** Whether a command has allowed it to end. */
    boolean isReleased;

    @Nullable
    Order successor;
    /** Whether a fill of this entry has added to a position. */
    boolean hasAdded;

    boolean isTriggered;
    /** Whether its position has been flat, so that it must end (rule 6). */
    boolean isObsolete;

    // From the events.
    long leavesLots;
    long filledLots;
    boolean isEnded;
    int attempt;
    /** What its attempt can still trade at the venue. */
    long liveLots;

    long sentTicks;
    /** Whether its attempt opened nothing when it was sent. */
    boolean wasReducing;

    boolean wasForWallet;
    /** Whether its attempt is for the wallet's part, which follows the position's. */
    boolean sellsWallet;

    boolean isAccepted;
    boolean isCancelling;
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
        partner = ended.partner;
        if (partner != null) {
            partner.partner = this;
        }
        isReleased = ended.isReleased;
        ended.isReleased = true;
        ended.successor = this;
    }

    void follow(@Nullable Order entry) {
        parent = entry;
        if (entry != null) {
            entry.children.add(this);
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

    /** A stop entry counts once it has been sent. */
    boolean isOpenEntry() {
        return isExit() ? entryLots > 0 && liveLots > 0 : !terms.isReduceOnly();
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

    /** What its owner holds against it. */
    long heldLots() {
        return holding.against(side);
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

    long owedLots() {
        return holding.shard.inSteps(owedPositionLots() + owedWalletLots());
    }

    /** A fill takes the position's part first. */
    void deduct(long ofPosition, long beyond) {
        promisedLots = Math.max(0, promisedLots - ofPosition);
        entryLots = Math.max(0, entryLots - beyond);
        walletLots = Math.max(0, walletLots - beyond);
        dueWalletLots = Math.max(0, dueWalletLots - beyond);
        if (successor != null) {
            successor.deduct(ofPosition, beyond);
        }
    }

    void limitTo(long lots) {
        promisedLots = Math.min(promisedLots, lots);
        walletLots = Math.min(walletLots, Math.max(0, lots - owedPositionLots()));
    }

    void onPrice(long ticks) {
        if (isTriggered || (parent != null && promisedLots + entryLots + walletLots == 0)) {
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

package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderWorker;

/** Assembles today's exit rules. */
public final class OwnerExits {
    private OwnerExits() {}

    public static ExitPolicy create(ExitParts parts) {
        final EngineState state = parts.state();
        final OrderWorker worker = parts.desk().worker();
        final RoleClassifier classifier = new RoleClassifier();
        final LostFills lost = new LostFills(state);
        final NewExits exits = new NewExits(parts);
        final TradeEnds ends = new TradeEnds(parts, exits);
        final Coins coins = new Coins(parts, classifier, ends);
        final Links links = new Links(parts, exits);
        final Lifetimes lifetimes = new Lifetimes(worker, links, exits);
        final Room room = new Room(state.orders(), worker);
        final ExitSender sender = new ExitSender(parts, links, room, exits, ends);
        final Sweeps sweeps = new Sweeps(parts, exits);
        final Reconciler reconciler = new Reconciler(
                coins, lifetimes, room, sender, sweeps, parts.desk().backstopAgenda(), parts.passes());
        return new ExitPolicy(
                new OrderAdmission(parts, exits, ends),
                new OrderFlow(parts, links, room, sender, ends, reconciler),
                classifier,
                new Attribution(parts, lost, links, exits, ends, coins, reconciler),
                new OwnerCommands(
                        parts,
                        exits,
                        ends,
                        sweeps,
                        new Halts(parts, lifetimes, reconciler),
                        new Migration(parts, links),
                        reconciler),
                new BackstopEvents(parts, new OwnerPlan(state, classifier), lost, links, exits, ends),
                new PortfolioExits(parts));
    }
}

package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.bot.BotDesk;
import io.lockstep.statemachine.engine.budget.BudgetDesk;
import io.lockstep.statemachine.engine.calculation.CalculationDesk;
import io.lockstep.statemachine.engine.deployment.DeploymentDesk;
import io.lockstep.statemachine.engine.hook.HookDesk;
import io.lockstep.statemachine.engine.ledger.LedgerDesk;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.venue.VenueDesk;

/**
 * Everything that may enter the engine, a method per message of the log, in families by who may say it. None of them
 * throws for anything an outsider can send: what cannot be carried out is answered with its reason and changes nothing.
 *
 * <p>{@link #onTime} comes before every other, with the log's timestamp.
 */
public interface Inputs {
    /** The log's time has come to this; what is due happens. */
    void onTime(long timeNs);

    /** @param person the principal's name */
    void onSessionOpened(long sessionId, Role role, String person);

    /** What the session's sources fed is stale from now on, and the leases it held have ended. */
    void onSessionClosed(long sessionId);

    /**
     * A leader begins a term of the log.
     *
     * @param isFirst nothing was ever said before: the engine begins at the newest level that the leader knows
     */
    void onNewTerm(int leaderMemberId, int newestLevel, boolean isFirst);

    /** A member says which behaviour level its build knows. */
    void onMember(int memberId, int newestLevel);

    /** A member says how much room there is on its disk. */
    void onDisk(int memberId, DiskSpace space);

    /** The leader reports that the log may have lost its end. */
    void onLogLoss();

    /** A source speaks through this session from now on. */
    RejectReason onSourceHello(long sessionId, int sourceId, long writerId);

    /**
     * Behind each call of the families below, and before it is answered: what strategies proposed to it, or an operator
     * submitted, is carried out if risk lets it.
     *
     * @return why the last of them was not; NONE where there was none
     */
    RejectReason carryOutProposals();

    /** What feeds say. */
    MarketInputs market();

    /** What order gateways say. */
    GatewayInputs gateways();

    /** What operators define. */
    ConfigurationInputs configuration();

    /** What operators order. */
    CommandInputs commands();

    /** Comparisons, queries and corrections of the ledger. */
    LedgerDesk ledger();

    /** The leases and decisions of bots. */
    BotDesk bots();

    HookDesk hooks();

    BudgetDesk budgets();

    VenueDesk venues();

    Retirements retirements();

    /** The responses of calculation workers. */
    CalculationDesk calculations();

    /** Changes to the desired state of supervised bots. */
    DeploymentDesk deployments();
}

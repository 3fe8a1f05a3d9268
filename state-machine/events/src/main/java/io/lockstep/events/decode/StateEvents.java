package io.lockstep.events.decode;

import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.ScopeRef;
import io.lockstep.events.StrategyChanged;
import io.lockstep.events.TradingStateChanged;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.ArrayList;
import java.util.List;

/** Describes an engine's current state as events, for consumers that begin at a snapshot. */
final class StateEvents {
    private final Directory directory;
    private final EngineState state;
    private final EventOutput out;
    private final List<Event> events = new ArrayList<>();

    private StateEvents(Directory directory, EventOutput out) {
        this.directory = directory;
        this.out = out;
        state = directory.state();
    }

    static List<Event> of(Directory directory, EventOutput out, LedgerEvents ledger, MarketEvents market) {
        final StateEvents all = new StateEvents(directory, out);
        all.addHoldings(ledger);
        all.addQuotes(market);
        all.addStates();
        return all.events.stream()
                .filter(event -> out.isSelected(EventKind.of(event)))
                .toList();
    }

    private int nextIndex() {
        return EventOutput.STATE_INDEX + events.size();
    }

    private void addHoldings(LedgerEvents ledger) {
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null) {
                events.add(ledger.position(nextIndex(), shard));
            }
        }
        for (int i = 0; i < state.ledger().size(); i++) {
            if (state.ledger().get(i).kind() == LedgerKind.WALLET) {
                events.add(ledger.balance(nextIndex(), state.ledger().get(i)));
            }
        }
    }

    private void addQuotes(MarketEvents market) {
        for (int id = 0; id < state.books().end(); id++) {
            final Book book = state.books().find(id);
            if (book != null && book.bidTicks() != 0) {
                events.add(market.quote(nextIndex(), book));
            }
        }
    }

    private void addStates() {
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null) {
                events.add(new StrategyChanged(
                        out.header(nextIndex()),
                        directory.strategy(id),
                        slot.state(),
                        "strategy " + slot.name() + " " + slot.state()));
            }
        }
        for (int i = 0; i < state.scopes().all().end(); i++) {
            final RiskScope scope = state.scopes().all().get(i);
            final ScopeRef name = directory.scope(scope.kind(), scope.id());
            events.add(new TradingStateChanged(
                    out.header(nextIndex()),
                    name,
                    scope.state(),
                    scope.cause(),
                    "trading " + scope.state() + " on " + name.name()));
        }
    }
}

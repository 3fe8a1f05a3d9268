package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.portfolio.TradeHistory;
import io.lockstep.strategyapi.Trade;
import java.time.Instant;
import java.util.Objects;

/** Implements the API's {@link Trade} on the engine's history. */
record HostedTrade(TradeHistory history) implements Trade {
    @Override
    public int entries() {
        return (int) history.entries();
    }

    @Override
    public int exits() {
        return (int) history.exits();
    }

    @Override
    public double realisedPnl() {
        return Scale.money(history.realisedUnits());
    }

    @Override
    public double funding() {
        return Scale.money(history.fundingUnits());
    }

    @Override
    public int orders() {
        return history.size();
    }

    @Override
    public double quantity(int order) {
        return Scale.money(history.units(checked(order)));
    }

    @Override
    public double price(int order) {
        return (double) history.valueUnits(checked(order)) / history.units(order);
    }

    @Override
    public Instant time(int order) {
        return Instant.ofEpochSecond(0, history.timeNs(checked(order)));
    }

    private int checked(int order) {
        return Objects.checkIndex(order, history.size());
    }
}

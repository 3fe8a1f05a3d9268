package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import java.time.Instant;

@Doc("A change of a trading state, limit, strategy, gateway, feed or leader")
public record OperationalEvent(
        Instant time, @Doc("Such as TradingStateChanged") String type, String text) {}

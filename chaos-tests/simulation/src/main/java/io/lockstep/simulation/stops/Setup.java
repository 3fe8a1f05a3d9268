package io.lockstep.simulation.stops;

import io.lockstep.simulation.world.VenueRules;
import java.util.List;

/**
 * What the users know about their cell.
 *
 * @param tickStrategies all other strategies are portfolios, which request a stop with every entry and never remove it
 * @param checksFromStart false if the rules begin to hold when the behaviour level is raised
 */
public record Setup(VenueRules rules, boolean isHedged, List<Integer> tickStrategies, boolean checksFromStart) {}

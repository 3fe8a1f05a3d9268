package io.lockstep.simulation.stops;

import io.lockstep.simulation.world.VenueRules;
import java.util.List;

/**
 * What the users know about their cell.
 *
 * @param tickStrategies all other strategies are portfolios, which request a stop with every entry and never remove it
 * @param patientStrategies those whose graceful exit may wait for a price
 * @param checksFromStart false if the rules begin to hold when the behaviour level is raised
 * @param outcomeLevel the lowest behaviour level at which closes and take-profits are checked
 */
public record Setup(
        VenueRules rules,
        boolean isHedged,
        List<Integer> tickStrategies,
        List<Integer> patientStrategies,
        boolean checksFromStart,
        int outcomeLevel) {}

/** The suite that tests Lockstep's assumptions about a venue, in tests, in the simulation and on a user's account. */
@NullMarked
package io.lockstep.gatewayegress.conformance;

import org.jspecify.annotations.NullMarked;

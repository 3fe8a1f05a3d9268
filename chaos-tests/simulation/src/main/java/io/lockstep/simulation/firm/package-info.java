/** Several real engines and risk services on a faulty network in virtual time, checked against the firm's limits. */
@NullMarked
package io.lockstep.simulation.firm;

import org.jspecify.annotations.NullMarked;

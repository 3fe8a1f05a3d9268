/** The runner of all scenarios with real processes. */
@NullMarked
package io.lockstep.chaostests.scenario;

import org.jspecify.annotations.NullMarked;

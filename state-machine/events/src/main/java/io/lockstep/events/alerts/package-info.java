/** The alert rules. They derive notifications from a cell's events and state, for the dashboard's inbox and for the notifier. */
@NullMarked
package io.lockstep.events.alerts;

import org.jspecify.annotations.NullMarked;

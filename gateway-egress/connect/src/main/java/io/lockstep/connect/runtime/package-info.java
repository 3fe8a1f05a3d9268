/** What all connectors share: their lifecycle, and the copying of events from the log to a server. */
@NullMarked
package io.lockstep.connect.runtime;

import org.jspecify.annotations.NullMarked;

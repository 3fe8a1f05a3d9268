/** The JSON of {@code /status}. Each process publishes a record, and readers bind to the same record. */
@NullMarked
package io.lockstep.process.status;

import org.jspecify.annotations.NullMarked;

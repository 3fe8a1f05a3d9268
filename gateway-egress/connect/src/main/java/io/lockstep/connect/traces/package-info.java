/** Derives OpenTelemetry traces of orders from the event stream, and exports them with OTLP over HTTP. */
@NullMarked
package io.lockstep.connect.traces;

import org.jspecify.annotations.NullMarked;

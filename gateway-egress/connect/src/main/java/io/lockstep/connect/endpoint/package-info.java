/** The client side of a web service, shared by the notifier and the trace exporter: its settings, secrets and HTTP requests. */
@NullMarked
package io.lockstep.connect.endpoint;

import org.jspecify.annotations.NullMarked;

/** The chaos scenario {@code connect}: real brokers, databases and connectors are killed while a cell trades. */
@NullMarked
package io.lockstep.chaostests.connect;

import org.jspecify.annotations.NullMarked;

/** Order intents from Kafka: each is executed at most once, and gets exactly one result. */
@NullMarked
package io.lockstep.connect.orders;

import org.jspecify.annotations.NullMarked;

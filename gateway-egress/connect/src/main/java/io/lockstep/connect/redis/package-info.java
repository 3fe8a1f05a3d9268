/** A cache of the latest state, and capped streams, in Redis or Valkey. */
@NullMarked
package io.lockstep.connect.redis;

import org.jspecify.annotations.NullMarked;

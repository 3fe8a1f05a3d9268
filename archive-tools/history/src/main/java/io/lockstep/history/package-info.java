/** Historical market data: providers download it from venues into a local cache. */
@NullMarked
package io.lockstep.history;

import org.jspecify.annotations.NullMarked;

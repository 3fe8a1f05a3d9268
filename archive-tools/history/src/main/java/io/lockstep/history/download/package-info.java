/** Fills the cache from venues: HTTP with retries and rate limits, and paging. */
@NullMarked
package io.lockstep.history.download;

import org.jspecify.annotations.NullMarked;

/**
 * Code that depends on the internals of one Aeron version: election guards that rewrite consensus packets, the thread that drives
 * the media driver and archive, and fsync and repair of archive files. Before changing Aeron's version, follow
 * {@code ops/docs/development/aeron.md}.
 */
@NullMarked
package io.lockstep.clusternode.aeron;

import org.jspecify.annotations.NullMarked;

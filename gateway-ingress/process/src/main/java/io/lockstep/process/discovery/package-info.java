/** Service discovery: processes register at ZooKeeper, and clients find a cell by name. Trading never depends on it. */
@NullMarked
package io.lockstep.process.discovery;

import org.jspecify.annotations.NullMarked;

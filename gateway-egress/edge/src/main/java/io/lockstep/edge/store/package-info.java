/** The embedded database that holds the edge's history between two starts. */
@NullMarked
package io.lockstep.edge.store;

import org.jspecify.annotations.NullMarked;

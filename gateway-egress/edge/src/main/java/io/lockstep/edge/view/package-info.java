/** Projects the cell's events and state into the API's records. */
@NullMarked
package io.lockstep.edge.view;

import org.jspecify.annotations.NullMarked;

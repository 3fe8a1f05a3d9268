/** Watches a running cell for lost redundancy, for the dashboard and the notifier. */
@NullMarked
package io.lockstep.observer.redundancy;

import org.jspecify.annotations.NullMarked;

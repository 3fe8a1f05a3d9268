/** {@code ./lockstep upgrade}: a rolling restart, on machines or on Kubernetes. */
@NullMarked
package io.lockstep.cell.deploy.upgrade;

import org.jspecify.annotations.NullMarked;

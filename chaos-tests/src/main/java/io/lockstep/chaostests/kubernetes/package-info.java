/** {@code ./lockstep chaos --scenario kubernetes}: the Helm chart on a real kubelet. */
@NullMarked
package io.lockstep.chaostests.kubernetes;

import org.jspecify.annotations.NullMarked;

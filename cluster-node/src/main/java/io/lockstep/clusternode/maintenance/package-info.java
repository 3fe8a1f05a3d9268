/** Background maintenance: scheduled snapshots, log retention, cold storage and free disk space. */
@NullMarked
package io.lockstep.clusternode.maintenance;

import org.jspecify.annotations.NullMarked;

/** A member's data directory: its lock, its marker files, and the layout, terms and fingerprint of its log. */
@NullMarked
package io.lockstep.clusternode.storage;

import org.jspecify.annotations.NullMarked;

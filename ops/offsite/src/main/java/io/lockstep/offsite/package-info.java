/** The off-site copy of a backup: compressed chunks in a bucket, and a manifest that names them. */
@NullMarked
package io.lockstep.offsite;

import org.jspecify.annotations.NullMarked;

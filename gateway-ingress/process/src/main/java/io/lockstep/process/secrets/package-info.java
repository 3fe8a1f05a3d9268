/** Resolves secret settings from files, environment variables and HashiCorp Vault, and watches them for rotation. */
@NullMarked
package io.lockstep.process.secrets;

import org.jspecify.annotations.NullMarked;

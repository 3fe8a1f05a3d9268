/** Single sign-on through OpenID Connect. */
@NullMarked
package io.lockstep.edge.oidc;

import org.jspecify.annotations.NullMarked;

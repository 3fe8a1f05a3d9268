/**
 * The records of the API's responses and stream messages. Jackson writes them, and their schemas in openapi.json are generated from
 * them. A component that is {@code @Nullable} is optional, and is omitted when it is null.
 */
@NullMarked
package io.lockstep.edge.model;

import org.jspecify.annotations.NullMarked;

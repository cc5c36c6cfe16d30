/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;

/** In which forms an answer has its keys and values. */
@InternalApi
public enum Forms {
    /** Strings, numbers, booleans and plain JSON where these fit, and otherwise the stored bytes. */
    PLAIN,
    /** Like {@link #PLAIN}, with a form of its own for all that JavaScript would change or mistake. */
    TYPED,
    /** Only the stored bytes. */
    RAW
}

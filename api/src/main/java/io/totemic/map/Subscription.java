/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.DoNotImplement;

/** A listener of a map, until this or the map is closed. */
@DoNotImplement
public interface Subscription extends AutoCloseable {
    /** Ends the calls of the listener. One that is under way is not waited for. */
    @Override
    void close();
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.data.Fence;
import io.totemic.replicated.Place;

/**
 * A call of a {@link FencedMap} has changed nothing, because a later holder of the lock has used the map. The lock is
 * lost, so the caller must give up its work. The reason is {@link Reason#REFUSED}.
 */
public final class StaleTokenException extends NotDoneException {
    private static final long serialVersionUID = 1L;

    StaleTokenException(final Fence fence, final Place latest) {
        super(
                Reason.REFUSED,
                "fence \"" + fence.text() + "\" has seen token " + latest + ", which is later than " + fence.token()
                        + ": the lock has passed on, so acquire it again");
    }
}

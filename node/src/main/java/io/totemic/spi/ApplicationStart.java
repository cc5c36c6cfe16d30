/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.TotemicNode;

/** What a jar does whenever an application starts a node. The daemon decides by its own file. */
public interface ApplicationStart {

    /** Runs all that are registered beside the {@link StateTypes}. */
    static void runAll(final TotemicNode node) {
        StateTypes.registered(ApplicationStart.class).forEach(each -> each.onStart(node));
    }

    /** The node has no ring yet. Must not block. */
    void onStart(TotemicNode node);
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionId;
import org.apache.pekko.actor.ExtensionIdProvider;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * Gives a member of a Pekko cluster its node before anything relies on that node. This is the first step in changing a
 * running cluster over to {@link TotemicDowning} or {@link TotemicLease}, which start the node themselves.
 *
 * <pre>{@code
 * pekko.extensions += "io.totemic.coordination.TotemicMember"
 * }</pre>
 */
public final class TotemicMember extends AbstractExtensionId<TotemicMember> implements ExtensionIdProvider, Extension {

    /** Called by Pekko. */
    public TotemicMember() {}

    @Override
    public ExtensionId<TotemicMember> lookup() {
        return this;
    }

    @Override
    public TotemicMember createExtension(final ExtendedActorSystem system) {
        final var _ = PekkoNode.get(Adapter.toTyped(system));
        return this;
    }
}

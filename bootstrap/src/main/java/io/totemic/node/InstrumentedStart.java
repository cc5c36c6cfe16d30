/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.NodeProbe;
import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.annotation.InternalApi;
import io.totemic.totem.link.Links;
import io.totemic.totem.reload.ConfigurationFile;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;

/** Starts a node under observation: for trace files, system tests and benchmarks. */
@InternalApi
public final class InstrumentedStart {

    private InstrumentedStart() {}

    /**
     * As {@link Totemic#start(TotemicSettings)}, with something around the links of the node.
     *
     * @param around wraps the links to watch or disturb what they carry; called once, by a thread that may block
     * @param probe sees what happens on the ring of the node, and what its members of groups receive
     */
    public static CompletionStage<Done> start(
            final Totemic totemic,
            final TotemicSettings settings,
            final UnaryOperator<Links> around,
            final NodeProbe probe) {
        return start(totemic, settings, around, probe, ConfigurationFile.NONE);
    }

    /**
     * Like the other method, for a node whose configuration can be reloaded while it runs.
     *
     * @param file the configuration file of the node
     */
    public static CompletionStage<Done> start(
            final Totemic totemic,
            final TotemicSettings settings,
            final UnaryOperator<Links> around,
            final NodeProbe probe,
            final ConfigurationFile file) {
        return totemic.starter().startInstrumented(settings, around, probe, file);
    }
}

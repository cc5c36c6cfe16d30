/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.annotation.InternalApi;
import io.totemic.spi.NodeProbe;
import io.totemic.totem.link.Links;
import io.totemic.totem.reload.ConfigurationFile;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;

/**
 * What the daemon, tests and benchmarks attach to a node when they start it.
 *
 * @param around wraps the links to watch or disturb what they carry; called once, by a thread that may block
 * @param probe sees what happens on the ring of the node, and what its members of groups receive
 * @param file what the node reloads
 */
@InternalApi
public record Instrumentation(UnaryOperator<Links> around, NodeProbe probe, ConfigurationFile file) {
    public static final Instrumentation NONE =
            new Instrumentation(links -> links, NodeProbe.NONE, ConfigurationFile.NONE);

    public Instrumentation aroundLinks(final UnaryOperator<Links> wrapper) {
        return new Instrumentation(wrapper, probe, file);
    }

    public Instrumentation withProbe(final NodeProbe other) {
        return new Instrumentation(around, other, file);
    }

    public Instrumentation withFile(final ConfigurationFile other) {
        return new Instrumentation(around, probe, other);
    }

    /** Like {@link Totemic#start(TotemicSettings)}. */
    public CompletionStage<Done> start(final Totemic totemic, final TotemicSettings settings) {
        return ((NodeStarter) totemic.lifecycle()).start(settings, this);
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.DowningProvider;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Removes those members from a Pekko cluster whose nodes are outside the ring with quorum. Set
 * {@code pekko.cluster.downing-provider-class} to the name of this class on all nodes. Each of them must be in the
 * nodelist of Totemic.
 *
 * <p>All nodes of a part make the same decision, because they are on the same ring. Whether members can reach each
 * other over Pekko's own connections has no influence: one node that falsely reports others as unreachable removes
 * nobody.
 *
 * <p>Quorum means a majority of the nodelist's votes here, whatever the quorum options are, unless {@code totemic {
 * fencing: external }} is set. A member whose node cannot start leaves the cluster, and one whose node does not
 * reach the ring within {@code totemic.pekko.downing.join-within} is removed.
 *
 * <p>If no part has quorum, because half of the nodes fail at once or Totemic's network fails as a whole, each node
 * leaves the cluster, {@code totemic.pekko.downing.stable-after} after the time that a new ring may take: it cannot
 * know whether others continue.
 */
public final class TotemicDowning extends DowningProvider {

    private final ActorSystem system;
    private final Duration stableAfter;
    private final Duration joinWithin;
    private final Duration removalMargin;

    /** Called by Pekko. */
    public TotemicDowning(final ActorSystem system) {
        this.system = system;
        final Config config = system.settings().config().getConfig("totemic.pekko.downing");
        stableAfter = config.getDuration("stable-after");
        joinWithin = config.getDuration("join-within");
        removalMargin = config.getDuration("removal-margin");
    }

    @Override
    public FiniteDuration downRemovalMargin() {
        return FiniteDuration.create(removalMargin.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public Option<Props> downingActorProps() {
        return Option.apply(Adapter.props(() ->
                DowningActor.create(PekkoNode.get(Adapter.toTyped(system)).node(), system, stableAfter, joinWithin)));
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import com.typesafe.config.Config;
import io.totemic.annotation.InternalApi;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The node behind {@link Totemic}, from before its start to its end. Methods without a comment are described there. */
@InternalApi
public interface NodeLifecycle {

    /** The node, whose requests wait for the start. */
    TotemicNode node();

    CompletionStage<Done> start();

    CompletionStage<Done> start(TotemicSettings settings);

    boolean isStarted();

    CompletionStage<Done> leave();

    CompletionStage<ReloadResult> reload(Config config);

    /** The listener, behind the probe if that observes this group. */
    MemberListener watched(String group, MemberListener listener);

    /** The same for an actor. */
    ActorRef<MemberEvent> watched(String group, ActorRef<MemberEvent> listener);
}

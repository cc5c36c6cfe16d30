/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import com.typesafe.config.Config;
import io.totemic.annotation.InternalApi;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.totem.reload.core.ReloadResult;
import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.CompletionStage;
import org.agrona.LangUtil;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The node behind {@link Totemic}, from before its start to its end. Methods without a comment are described there. */
@InternalApi
public interface NodeLifecycle {
    /** The implementation uses the API, so the API knows it only by name. */
    static NodeLifecycle create(final ActorSystem<?> system) {
        try {
            return Class.forName("io.totemic.node.NodeStarter")
                    .asSubclass(NodeLifecycle.class)
                    .getConstructor(ActorSystem.class)
                    .newInstance(system);
        } catch (final ReflectiveOperationException failure) {
            if (failure instanceof InvocationTargetException) {
                LangUtil.rethrowUnchecked(failure.getCause());
            }
            throw new LinkageError("classes of totemic-node are missing; keep that jar whole", failure);
        }
    }

    /** The node, whose requests wait for the start. */
    TotemicNode node();

    CompletionStage<Done> start();

    CompletionStage<Done> start(TotemicSettings settings);

    CompletionStage<Done> start(TotemicSettings settings, Instrumentation instrumentation);

    boolean isStarted();

    CompletionStage<Done> leave();

    CompletionStage<ReloadResult> reload(Config config);

    <T> CompletionStage<Group<T>> join(String group, PayloadCodec<T> codec, ActorRef<GroupEvent<T>> listener);

    /** The listener, behind the probe if that observes this group. */
    MemberListener watched(String group, MemberListener listener);

    /** The same for an actor. */
    ActorRef<MemberEvent> watched(String group, ActorRef<MemberEvent> listener);
}

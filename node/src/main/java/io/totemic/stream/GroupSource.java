/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.stream;

import io.totemic.ByteGroup;
import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.calls.NodeUsers;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.spi.NodeServices;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import scala.Tuple2;
import scala.runtime.BoxedUnit;

/** A source of group events, whose member receives only as much as the stream can process. */
final class GroupSource<T>
        extends AbstractGraphStageWithMaterializedValue<SourceShape<GroupEvent<T>>, CompletionStage<Group<T>>> {

    /** How many bytes the stream may lag behind. */
    private static final long WINDOW_BYTES = 1024 * 1024;

    private static final long ACKNOWLEDGED_BYTES = WINDOW_BYTES / 4;

    private final TotemicNode node;
    private final String group;
    private final PayloadCodec<T> codec;
    private final Outlet<GroupEvent<T>> out = Outlet.create("totemic.group");

    GroupSource(final TotemicNode node, final String group, final PayloadCodec<T> codec) {
        this.node = node;
        this.group = group;
        this.codec = codec;
    }

    @Override
    public SourceShape<GroupEvent<T>> shape() {
        return SourceShape.of(out);
    }

    @Override
    public Pair<GraphStageLogic, CompletionStage<Group<T>>> createLogicAndMaterializedValuePair(
            final Attributes attributes) {
        final CompletableFuture<Group<T>> materialized = new CompletableFuture<>();
        return Pair.create(new Member(materialized), materialized);
    }

    private final class Member extends GraphStageLogic {

        private final CompletableFuture<Group<T>> materialized;
        private final Deque<MemberEvent> queue = new ArrayDeque<>();
        private ByteGroup joined;
        private NodeUsers.User user;
        private long takenBytes;

        /** Remains true if there was no memory to queue an event, which is then lost. */
        private boolean isAdding;

        private Member(final CompletableFuture<Group<T>> materialized) {
            super(GroupSource.this.shape());
            this.materialized = materialized;
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    emit();
                }

                @Override
                public void onDownstreamFinish(final Throwable cause) {
                    if (joined != null) {
                        joined.leave();
                    }
                    cancelStage(cause);
                }
            });
        }

        @Override
        public void preStart() {
            final AsyncCallback<ByteGroup> onJoined = createAsyncCallback(this::onJoined);
            final AsyncCallback<Throwable> onFailed = createAsyncCallback(this::failStage);
            final ActorRef listener = getStageActor(this::onMessage).ref();
            node.joinBytes(group, Adapter.toTyped(listener), WINDOW_BYTES).whenComplete((byteGroup, failure) -> {
                if (failure == null) {
                    onJoined.invoke(byteGroup);
                    materialized.complete(Group.of(byteGroup, codec));
                } else {
                    onFailed.invoke(failure);
                    materialized.completeExceptionally(failure);
                }
            });
            user = NodeServices.of(node)
                    .users()
                    .onEnd(() ->
                            onFailed.invoke(new IllegalStateException("the node of group " + group + " has ended")));
        }

        @Override
        public void postStop() {
            if (user != null) {
                user.close();
            }
        }

        private void onJoined(final ByteGroup byteGroup) {
            joined = byteGroup;
            acknowledge();
        }

        private BoxedUnit onMessage(final Tuple2<ActorRef, Object> message) {
            if (isAdding) {
                failStage(new IllegalStateException("an error has stopped the member of group " + group));
                return BoxedUnit.UNIT;
            }
            isAdding = true;
            queue.addLast((MemberEvent) message._2());
            isAdding = false;
            if (isAvailable(out)) {
                emit();
            }
            return BoxedUnit.UNIT;
        }

        private void emit() {
            final MemberEvent event = queue.peekFirst();
            if (event == null) {
                return;
            }
            push(out, GroupEvent.of(event, codec));
            // Only after the push, so that an event whose push has failed with an error is not skipped.
            queue.removeFirst();
            takenBytes += ByteGroup.windowBytesOf(event);
            acknowledge();
            if (event instanceof MemberEvent.ConfigurationChanged changed && joined != null) {
                endIfLeft(changed.left().get(joined.self()));
            }
        }

        private void endIfLeft(final ChangeReason reason) {
            if (reason == ChangeReason.LEAVE) {
                completeStage();
            } else if (reason != null) {
                failStage(new MemberEvictedException(group, joined.self()));
            }
        }

        /**
         * Acknowledges in large steps, but completely when the queue is empty: a sender may be waiting for the last
         * bytes.
         */
        private void acknowledge() {
            if (joined != null && takenBytes > 0 && (takenBytes >= ACKNOWLEDGED_BYTES || queue.isEmpty())) {
                joined.consumed(takenBytes);
                takenBytes = 0;
            }
        }
    }
}

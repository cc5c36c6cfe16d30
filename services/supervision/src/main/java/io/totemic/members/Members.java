/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.members;

import io.totemic.Totemic;
import io.totemic.TotemicNode;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.calls.WholeSteps;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The nodes that are together now, each with the attributes that it has given to itself, such as its version and role.
 * Open it on each node:
 *
 * <pre>
 * Members members = Members.open(totemic, Map.of("role", "worker", "version", "2.1"));
 * members.view().thenAccept(view -&gt; view.having("role", "worker"));
 * </pre>
 *
 * <p>All nodes of a ring receive the same sequence of views, from when they have joined it. A view is complete: it
 * contains no node without its attributes. It follows a change of the ring after about two rotations of the token.
 *
 * <p>Each part of a partition has views of its own, and {@link View#verdict} says whether it has quorum. Until a node
 * has noticed that it is cut off, its last view is out of date; {@link io.totemic.Quorum#lease} tells that from any
 * thread. Nodes that do not open {@code Members} are in no view, nor are those whose attributes this node cannot read.
 */
public final class Members implements AutoCloseable {

    /** The group of all nodes that have opened this. */
    static final String GROUP = "totemic.members";

    /** Number of views that are buffered for a stream. */
    private static final int BUFFERED = 16;

    static final ServiceEnd STOPPED = ServiceEnd.Kind.CLOSED.because("the members of this node are closed");

    /** The messages of the actor on each node. */
    public sealed interface Command permits Describe, GetView, Subscribe, MembersSignal {}

    /** Replaces the attributes of this node. */
    public record Describe(Map<String, String> attributes) implements Command {
        public Describe {
            attributes = checked(attributes);
        }
    }

    /** Requests the current view. If there is none yet, it is answered as soon as there is. */
    public record GetView(ActorRef<View> replyTo) implements Command {}

    /** Sends the current view to the subscriber, and each later one until the subscriber stops. */
    public record Subscribe(ActorRef<View> subscriber) implements Command {
        public Subscribe {
            Objects.requireNonNull(subscriber, "subscriber");
        }
    }

    /**
     * The nodes of a ring.
     *
     * @param ring the ring, whose sequence number is higher than those of the rings before
     * @param verdict whether the nodes have quorum, and by which votes
     * @param members by their ids
     */
    public record View(RingId ring, QuorumVerdict verdict, SortedMap<NodeId, Member> members) {

        public View {
            members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        }

        /** The members with this value of an attribute, in ascending order. */
        public List<Member> having(final String attribute, final String value) {
            return members.values().stream()
                    .filter(member -> value.equals(member.attributes().get(attribute)))
                    .toList();
        }
    }

    /**
     * A node.
     *
     * @param name its name in the nodelist; empty if it has none
     * @param address its address on the link that is used
     * @param incarnation greater after each restart of the node, so that a restart between two views can be seen
     * @param attributes what it says of itself
     */
    public record Member(
            NodeId node, String name, String address, long incarnation, SortedMap<String, String> attributes) {

        public Member {
            attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        }
    }

    private final ActorRef<Command> actor;
    private final PendingCalls calls = new PendingCalls();

    private Members(final ActorRef<Command> actor) {
        this.actor = actor;
        calls.connect(actor, new MembersSignal.Attach(calls), STOPPED);
    }

    /** Takes part with these attributes, until it is closed. Open it once on each node. */
    public static Members open(final Totemic totemic, final Map<String, String> attributes) {
        return open((TotemicNode) totemic, attributes);
    }

    /** The same on any node, such as one of the test kit. */
    public static Members open(final TotemicNode totemic, final Map<String, String> attributes) {
        return of(totemic.services().spawn(create(totemic, attributes), GROUP));
    }

    /** The same as an actor. Spawn one on each node. */
    public static Behavior<Command> create(final TotemicNode node, final Map<String, String> attributes) {
        final Map<String, String> copy = checked(attributes);
        return WholeSteps.only(Behaviors.setup(context -> new MembersActor(context, node, copy)));
    }

    /** A copy. All nodes would wait for the attributes of one that cannot send them. */
    private static Map<String, String> checked(final Map<String, String> attributes) {
        final Map<String, String> copy = Collections.unmodifiableMap(new TreeMap<>(attributes));
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(copy.toString())) {
            throw new IllegalArgumentException("an attribute has half of a surrogate pair, which cannot be sent");
        }
        return copy;
    }

    /** The methods for an actor that was spawned with {@link #create}. */
    public static Members of(final ActorRef<Command> actor) {
        return new Members(actor);
    }

    /**
     * The current view, or the first one if there is none yet. Fails with {@code IllegalStateException} after
     * {@link #close} or the end of the node.
     */
    public CompletionStage<View> view() {
        return calls.<View>call(
                0,
                (cause, explanation) -> {
                    throw new IllegalStateException(explanation);
                },
                call -> {
                    call.reply().onAbandoned(() -> actor.tell(new MembersSignal.Withdraw(call)));
                    actor.tell(new MembersSignal.Call(call));
                });
    }

    /** Replaces the attributes of this node. A view with the new ones follows at all nodes. */
    public void describe(final Map<String, String> attributes) {
        actor.tell(new Describe(Map.copyOf(attributes)));
    }

    /** Sends the current view to the subscriber, and each later one until the subscriber stops. */
    public void subscribe(final ActorRef<View> subscriber) {
        actor.tell(new Subscribe(subscriber));
    }

    /** The current view, then each later one until the end. A slow stream misses older views, never the latest. */
    public Source<View, NotUsed> source() {
        return Source.<View>actorRef(
                        received -> Optional.empty(),
                        received -> Optional.empty(),
                        BUFFERED,
                        OverflowStrategy.dropHead())
                .mapMaterializedValue(subscriber -> {
                    subscribe(Adapter.toTyped(subscriber));
                    return NotUsed.getInstance();
                })
                .viaMat(KillSwitches.single(), (none, end) -> {
                    calls.whenStopped().thenRun(end::shutdown);
                    return none;
                });
    }

    /** Takes this node out of the views of the others. Pending calls fail, and streams complete. */
    @Override
    public void close() {
        calls.stop(STOPPED);
        actor.tell(new MembersSignal.Close());
    }
}

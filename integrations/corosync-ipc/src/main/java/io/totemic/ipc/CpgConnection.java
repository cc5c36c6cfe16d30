/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ByteGroup;
import io.totemic.TotemicNode;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientMessage;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.CpgMessages;
import io.totemic.ipc.core.Outbox;
import io.totemic.ipc.core.PartsOfMessage;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Payload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A client of the service cpg. It is a member of at most one group, under the id of its process. */
final class CpgConnection extends ClientConnection {

    /** A process can be in a group only once, whatever connections it has. */
    record ProcessInGroup(int processId, String group) {}

    /** How many bytes the client may lag behind its group before the group is throttled. */
    private static final long WINDOW_BYTES = 8L * 1024 * 1024;

    private static final long ACKNOWLEDGED_BYTES = WINDOW_BYTES / 8;

    /**
     * Maximum bytes of events that may wait for a client whose requests are not read: it may be blocked by one of them.
     */
    private static final long WAITING_MAX_BYTES = 2 * WINDOW_BYTES;

    /** Events of the member, in one batch. */
    private record EventsReceived(List<MemberEvent> events) {}

    private record Receipt(long bytes) {}

    private record Joined(ByteGroup group) {}

    private record Answer(ClientMessage message) {}

    private record Groups(SortedMap<String, List<GroupMember>> groups, Function<Groups, ClientMessage> answer) {}

    private record Next(String group, GroupMember member) {}

    private final TotemicNode node;
    private final Set<ProcessInGroup> members;
    private final ZeroCopyBuffers buffers =
            new ZeroCopyBuffers(channel().socket().peer());
    private final Outbox outbox = new Outbox();
    private final PartsOfMessage parts = new PartsOfMessage();
    private final Map<Long, Iterator<Next>> iterators = new HashMap<>();
    private long lastIterator;

    /** Null if the client is in no group. */
    private ProcessInGroup membership;

    /** Null until the join has been delivered. */
    private ByteGroup group;

    private boolean isFirstRingReported;
    private long takenBytes;

    /** Run when all earlier messages of the client have been accepted; null if there is nothing to run. */
    private Runnable behindSends;

    private GroupConfiguration ring;
    private GroupConfiguration ringReported;

    /**
     * The behaviour of one client.
     *
     * @param members the memberships of all clients on this node; shared, and used only on the client loop
     */
    static Behavior<Object> create(
            final ClientChannel channel, final TotemicNode node, final Set<ProcessInGroup> members) {
        return Behaviors.setup(context -> new CpgConnection(context, channel, node, members));
    }

    private CpgConnection(
            final ActorContext<Object> context,
            final ClientChannel channel,
            final TotemicNode node,
            final Set<ProcessInGroup> members) {
        super(context, channel);
        this.node = node;
        this.members = members;
    }

    @Override
    ReceiveBuilder<Object> onNews(final ReceiveBuilder<Object> builder) {
        return builder.onMessage(EventsReceived.class, received -> {
                    received.events.forEach(this::onEvent);
                    reportRing();
                    return serve();
                })
                .onMessage(Receipt.class, receipt -> {
                    outbox.onReceipt(receipt.bytes);
                    return serve();
                })
                .onMessage(Joined.class, joined -> {
                    group = joined.group;
                    respond(CpgMessages.done(CpgMessages.JOIN, ClientError.OK));
                    return serve();
                })
                .onMessage(Groups.class, groups -> {
                    final ClientMessage answer = groups.answer.apply(groups);
                    if (answer != null) {
                        respond(answer);
                    }
                    return serve();
                })
                .onMessage(Answer.class, answer -> {
                    respond(answer.message);
                    return serve();
                });
    }

    @Override
    boolean isWaiting() {
        return outbox.isFull();
    }

    @Override
    boolean isHoldingBack() {
        return takenBytes >= WINDOW_BYTES;
    }

    /** The window bounds what waits. */
    @Override
    boolean isOverflowing() {
        return false;
    }

    @Override
    int requestBytes(final int id) {
        return CpgMessages.requestBytes(id);
    }

    @Override
    void onRequest(final ClientRequest request) {
        final int id = request.id();
        switch (id) {
            case CpgMessages.JOIN -> onJoin(request);
            case CpgMessages.LEAVE -> onLeave();
            case CpgMessages.MULTICAST -> {
                respondNothing();
                send(CpgMessages.message(request));
            }
            case CpgMessages.PART -> {
                final ClientError error = group == null ? ClientError.NOT_EXIST : parts.add(request);
                send(parts.take());
                respond(CpgMessages.done(id, error));
            }
            case CpgMessages.ZERO_COPY_ALLOCATE ->
                respond(CpgMessages.done(id, buffers.adopt(CpgMessages.bufferPath(request))));
            case CpgMessages.ZERO_COPY_FREE ->
                respond(CpgMessages.done(id, buffers.free(CpgMessages.freedBuffer(request))));
            case CpgMessages.ZERO_COPY_MULTICAST ->
                respond(CpgMessages.done(id, sendBuffer(CpgMessages.handle(request))));
            case CpgMessages.MEMBERSHIP -> {
                final String name = CpgMessages.group(request);
                askGroups(groups -> CpgMessages.membership(groups.groups.getOrDefault(name, List.of())));
            }
            case CpgMessages.LOCAL_NODE ->
                respond(CpgMessages.localNode(node.self().value()));
            case CpgMessages.ITERATE -> onIterate(CpgMessages.iterationKind(request), CpgMessages.group(request));
            case CpgMessages.ITERATE_NEXT -> onNext(iterators.get(CpgMessages.handle(request)));
            case CpgMessages.ITERATE_END -> {
                iterators.remove(CpgMessages.handle(request));
                respond(CpgMessages.done(id, ClientError.OK));
            }
            case CpgMessages.FINALIZE ->
                doBehindSends(() -> respond(CpgMessages.done(CpgMessages.FINALIZE, ClientError.OK)));
            default -> respond(CpgMessages.done(id, ClientError.NOT_SUPPORTED));
        }
    }

    // Joining and leaving.

    private void onJoin(final ClientRequest request) {
        final String name = CpgMessages.group(request);
        final int processId = CpgMessages.processId(request);
        if (name == null || processId < 1 || processId > GroupMember.PROCESS_ID_MAX) {
            respond(CpgMessages.done(CpgMessages.JOIN, ClientError.INVALID_PARAM));
            return;
        }
        final ProcessInGroup wanted = new ProcessInGroup(processId, name);
        if (membership != null || members.contains(wanted)) {
            respond(CpgMessages.done(CpgMessages.JOIN, ClientError.EXIST));
            return;
        }
        membership = wanted;
        members.add(wanted);
        isFirstRingReported = (CpgMessages.joinFlags(request) & CpgMessages.TELL_FIRST_RING) == 0;
        // Members are identified by their process: an earlier membership must have ended before the next one is
        // announced.
        askGroups(groups -> {
            final boolean isLeaving = groups.groups.getOrDefault(name, List.of()).stream()
                    .anyMatch(each -> each.node().equals(node.self()) && each.processId() == processId);
            if (isLeaving) {
                forgetMembership();
                return CpgMessages.done(CpgMessages.JOIN, ClientError.TRY_AGAIN);
            }
            join(wanted);
            return null;
        });
    }

    private void join(final ProcessInGroup wanted) {
        final ActorRef<Object> self = getContext().getSelf();
        getContext()
                .pipeToSelf(
                        node.joinForProcess(
                                wanted.group,
                                wanted.processId,
                                events -> self.tell(new EventsReceived(events)),
                                self,
                                WINDOW_BYTES),
                        (joined, refusal) -> refusal == null
                                ? new Joined(joined)
                                : new Answer(CpgMessages.done(CpgMessages.JOIN, ClientError.NO_RESOURCES)));
    }

    private void onLeave() {
        if (group == null) {
            respond(CpgMessages.done(CpgMessages.LEAVE, ClientError.NOT_EXIST));
            return;
        }
        doBehindSends(() -> {
            // The member may have been evicted meanwhile.
            if (group != null) {
                group.leave();
            }
            group = null;
            respond(CpgMessages.done(CpgMessages.LEAVE, ClientError.OK));
        });
    }

    private void forgetMembership() {
        members.remove(membership);
        membership = null;
        group = null;
    }

    // Messages of the client.

    private void send(final byte[] message) {
        // As in Corosync, a message is dropped if the client is in no group: the request has no response that could
        // report it.
        if (message != null && group != null) {
            outbox.add(message);
        }
    }

    private ClientError sendBuffer(final long handle) {
        if (group == null) {
            return ClientError.NOT_EXIST;
        }
        final byte[] message = buffers.message(handle);
        send(message);
        return message == null ? ClientError.INVALID_PARAM : ClientError.OK;
    }

    private void doBehindSends(final Runnable task) {
        behindSends = task;
    }

    @Override
    void onServed() {
        if (group == null) {
            outbox.clear();
        }
        if (outbox.isEmpty() && behindSends != null) {
            final Runnable task = behindSends;
            behindSends = null;
            task.run();
            serveSoon();
        }
        final Outbox.Batch batch = outbox.next(behindSends != null);
        if (batch != null) {
            final ActorRef<Object> self = getContext().getSelf();
            group.multicastOnCredit(
                    batch.messages(),
                    batch.receiptBytes() == 0 ? () -> {} : () -> self.tell(new Receipt(batch.receiptBytes())));
        }
    }

    @Override
    void onFlushed() {
        // A client that waits for a response reads no events. Its group must not wait for it, or its last messages
        // would never be accepted.
        final boolean isBlocked = behindSends != null;
        if (group != null
                && takenBytes >= (isBlocked ? 1 : ACKNOWLEDGED_BYTES)
                && (isBlocked
                        || channel().waitingEvents() == 0
                        || (outbox.isFull() && channel().waitingBytes() < WAITING_MAX_BYTES))) {
            group.consumed(takenBytes);
            takenBytes = 0;
        }
    }

    // Events of the member.

    private void onEvent(final MemberEvent event) {
        if (event instanceof MemberEvent.FlowControl) {

            return;
        }
        takenBytes += ByteGroup.windowBytesOf(event);
        if (event instanceof MemberEvent.Delivered delivered) {
            onDelivered(delivered);
            return;
        }
        final MemberEvent.ConfigurationChanged changed = (MemberEvent.ConfigurationChanged) event;
        if (changed.configuration().isRegular()) {
            ring = changed.configuration();
        }
        if (!changed.joined().isEmpty() || !changed.left().isEmpty()) {
            channel().tell(CpgMessages.changed(changed.group(), changed.members(), changed.joined(), changed.left()));
        }
        if (isOwnLeave(changed.left())) {
            forgetMembership();
        }
    }

    private boolean isOwnLeave(final SortedMap<GroupMember, ChangeReason> left) {
        return membership != null
                && left.keySet().stream()
                        .anyMatch(each -> each.node().equals(node.self()) && each.processId() == membership.processId);
    }

    private void onDelivered(final MemberEvent.Delivered delivered) {
        final Payload content = delivered.content();
        final int wholeBytes = content.length();
        if (wholeBytes <= CpgMessages.MESSAGE_MAX_BYTES) {
            channel()
                    .tell(
                            CpgMessages.delivered(delivered.group(), delivered.sender(), wholeBytes),
                            content,
                            0,
                            wholeBytes);
            return;
        }
        for (int from = 0; from < wholeBytes; from += CpgMessages.MESSAGE_MAX_BYTES) {
            final int partBytes = Math.min(CpgMessages.MESSAGE_MAX_BYTES, wholeBytes - from);
            channel()
                    .tell(
                            CpgMessages.partDelivered(
                                    delivered.group(), delivered.sender(), wholeBytes, from, partBytes),
                            content,
                            from,
                            partBytes);
        }
    }

    /** Called after all changes of the group that came with the ring. */
    private void reportRing() {
        final boolean isNew =
                ring != null && (ringReported == null || !ring.ringId().equals(ringReported.ringId()));
        if (isNew) {
            if (ringReported != null || !isFirstRingReported) {
                channel().tell(CpgMessages.ring(ring.ringId(), ring.nodes()));
            }
            ringReported = ring;
        }
    }

    // Queries about groups.

    private void askGroups(final Function<Groups, ClientMessage> answer) {
        final CompletionStage<SortedMap<String, List<GroupMember>>> groups = node.groups();
        getContext()
                .pipeToSelf(
                        groups,
                        (known, failure) -> failure == null
                                ? new Groups(withoutOwn(known), answer)
                                : new Answer(ClientMessage.response(0, ClientError.FAILED_OPERATION)));
    }

    /** All groups but the one that the nodes use themselves. */
    static SortedMap<String, List<GroupMember>> withoutOwn(final SortedMap<String, List<GroupMember>> groups) {
        final TreeMap<String, List<GroupMember>> others = new TreeMap<>(groups);
        others.remove(ClusterCommands.GROUP);
        return others;
    }

    private void onIterate(final int kind, final String wanted) {
        if (kind < CpgMessages.GROUPS
                || kind > CpgMessages.ALL_GROUPS
                || (kind == CpgMessages.ONE_GROUP && wanted == null)) {
            respond(CpgMessages.done(CpgMessages.ITERATE, ClientError.INVALID_PARAM));
            return;
        }
        askGroups(groups -> {
            final List<Next> entries = new ArrayList<>();
            groups.groups.forEach((name, inGroup) -> {
                if (kind == CpgMessages.GROUPS) {
                    entries.add(new Next(name, null));
                } else if (kind == CpgMessages.ALL_GROUPS || name.equals(wanted)) {
                    inGroup.forEach(member -> entries.add(new Next(name, member)));
                }
            });
            iterators.put(++lastIterator, entries.iterator());
            return CpgMessages.iterator(lastIterator);
        });
    }

    private void onNext(final Iterator<Next> iterator) {
        if (iterator == null) {
            respond(CpgMessages.done(CpgMessages.ITERATE_NEXT, ClientError.LIBRARY));
        } else if (iterator.hasNext()) {
            final Next next = iterator.next();
            respond(CpgMessages.next(next.group, next.member));
        } else {
            respond(CpgMessages.done(CpgMessages.ITERATE_NEXT, ClientError.NO_SECTIONS));
        }
    }

    @Override
    void onClosed() {
        buffers.close();
        members.remove(membership);
    }
}

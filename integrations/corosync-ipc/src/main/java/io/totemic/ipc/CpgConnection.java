/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ByteGroup;
import io.totemic.TotemicNode;
import io.totemic.cpg.PartListener;
import io.totemic.ipc.core.BlockedCall;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientLag;
import io.totemic.ipc.core.ClientMessage;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.CpgMessages;
import io.totemic.memory.ClientBudget;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Lag;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Payload;
import io.totemic.protocol.group.SendResult;
import io.totemic.spi.Keeping;
import io.totemic.spi.StateTypes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A client of the service cpg. It is a member of at most one group, under the id of its process. */
final class CpgConnection extends ClientConnection implements CpgSends.Sender {

    sealed interface News extends Command {}

    /** A process can be in a group only once, whatever connections it has. */
    record ProcessInGroup(int processId, String group) {}

    /** How many bytes of events may be on their way from the ring loop. */
    private static final long WINDOW_BYTES = 8L * 1024 * 1024;

    private static final long ACKNOWLEDGED_BYTES = WINDOW_BYTES / 8;

    private static final String BUDGET_GROUP = "totemic.budget";
    private static final String FILES_GROUP = "totemic.files";

    /** Beginnings of the names of groups whose members in the node would have to hold whatever a client sends. */
    private static final List<String> OWN_GROUPS = List.of(
            ClusterCommands.GROUP, Keeping.KEEPERS, Keeping.VOTERS, BUDGET_GROUP, FILES_GROUP, "totemic.members");

    /** About the memory that an element of an iterator needs. */
    private static final int NEXT_BYTES = 64;

    /** Events of the member, in one batch. */
    private record EventsReceived(List<MemberEvent> events) implements News {}

    private record Receipt(long bytes) implements News {}

    private record PassedOn(long number, int bytes, ClientError result) implements News {}

    private record Joined(ByteGroup group) implements News {}

    private record Answer(ClientMessage message) implements News {}

    private record Groups(SortedMap<String, List<GroupMember>> groups, Function<Groups, ClientMessage> answer)
            implements News {}

    private record Next(String group, GroupMember member) {}

    private final TotemicNode node;
    private final Set<ProcessInGroup> members;
    private final ServedConfiguration configuration;
    private final ZeroCopyBuffers buffers = new ZeroCopyBuffers(channel());
    private final CpgSends sends = new CpgSends(this, channel().budget());
    private final Iterators<Next> iterators = new Iterators<>(channel());
    private final BlockedCall call = new BlockedCall(channel().requests());
    private ClientLag lag = new ClientLag();

    /** Null if the client is in no group. */
    private ProcessInGroup membership;

    /** Null until the join has been delivered. */
    private ByteGroup group;

    /** Like {@link #group}, but set until the leave has been delivered. */
    private ByteGroup receiving;

    private boolean isFinalized;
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
    CpgConnection(
            final ActorContext<Command> context,
            final ClientChannel channel,
            final TotemicNode node,
            final ServedConfiguration configuration,
            final Set<ProcessInGroup> members,
            final HeldNews held) {
        super(context, channel);
        channel.holdEventsWhile(held::isHeld);
        this.node = node;
        this.configuration = configuration;
        this.members = members;
    }

    @Override
    ReceiveBuilder<Command> onNews(final ReceiveBuilder<Command> builder) {
        return builder.onMessage(EventsReceived.class, received -> {
                    received.events.forEach(this::onEvent);
                    reportRing();
                    return serve();
                })
                .onMessage(Receipt.class, receipt -> {
                    sends.onReceipt(receipt.bytes);
                    return serve();
                })
                .onMessage(PassedOn.class, passed -> {
                    sends.onPassedOn(passed.number, passed.bytes, passed.result);
                    return serve();
                })
                .onMessage(Joined.class, joined -> {
                    group = joined.group;
                    receiving = group;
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
        return sends.isWaiting();
    }

    @Override
    boolean admits(final ClientRequest request) {
        final int id = request.id();
        final boolean isSending = (id == CpgMessages.MULTICAST || id == CpgMessages.PART)
                && request.size() >= requestBytes(id)
                && group != null;
        return !isSending || sends.admits(request, id == CpgMessages.PART);
    }

    @Override
    boolean isPolling() {
        return sends.isPolling();
    }

    /** It also keeps others waiting if it does not read a long message of its own, which holds much of the budget. */
    @Override
    boolean isHoldingBack() {
        return lag.lag() != Lag.NONE
                || (!sends.hasLongUnderWay() && channel().waitingBytes() >= ClientLag.groupBytes(room()));
    }

    @Override
    public long patienceNs() {
        return configuration.patienceNs();
    }

    /** Its senders are slowed down instead. */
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
                if (group == null) {
                    answerPart(ClientError.NOT_EXIST);
                } else {
                    sends.addPart(request);
                }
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
            case CpgMessages.FINALIZE -> onFinalize();
            default -> respond(CpgMessages.done(id, ClientError.NOT_SUPPORTED));
        }
        sends.onHandled();
        if (id != CpgMessages.MULTICAST && behindSends == null) {
            call.onOver();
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
        if (OWN_GROUPS.stream().anyMatch(name::startsWith)
                || StateTypes.of(name).isPresent()) {
            respond(CpgMessages.done(CpgMessages.JOIN, ClientError.ACCESS));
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
        final ActorRef<Command> self = getContext().getSelf();
        getContext()
                .pipeToSelf(
                        node.joinForProcess(
                                wanted.group,
                                wanted.processId,
                                (PartListener) events -> self.tell(new EventsReceived(events)),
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
        receiving = null;
        lag = new ClientLag();
        sends.onLeft();
        call.onOver();
    }

    // Messages of the client.

    private void send(final byte[] message) {
        // As in Corosync, a message is dropped if the client is in no group: the request has no response that could
        // report it.
        if (message != null && group != null) {
            sends.add(message);
        }
    }

    private ClientError sendBuffer(final long handle) {
        if (group == null) {
            return ClientError.NOT_EXIST;
        }
        final byte[] message = buffers.message(handle);
        if (message == null) {
            return ClientError.INVALID_PARAM;
        }
        return sends.tryAdd(message) ? ClientError.OK : ClientError.TRY_AGAIN;
    }

    @Override
    public boolean mustRead() {
        return lag.mustRead(channel().unpaidBytes(), room());
    }

    @Override
    public long silentNs() {
        return unreadNs();
    }

    @Override
    public void passOn(final Payload part, final long number) {
        final int bytes = part.length();
        getContext()
                .pipeToSelf(
                        group.port().multicastPart(part),
                        (result, failure) -> new PassedOn(number, bytes, errorOf(result)));
    }

    @Override
    public void abandonParts() {
        if (group != null) {
            group.port().abandonParts();
        }
    }

    /** Corosync answers INTERRUPT if a join tears a message. More programs know what to do about TRY_AGAIN. */
    private static ClientError errorOf(final SendResult result) {
        if (result instanceof SendResult.TryAgain) {
            return ClientError.TRY_AGAIN;
        }
        return result != null && result.isAccepted() ? ClientError.OK : ClientError.NOT_EXIST;
    }

    @Override
    public void answerPart(final ClientError error) {
        respond(CpgMessages.done(CpgMessages.PART, error));
    }

    private void doBehindSends(final Runnable task) {
        behindSends = task;
    }

    private void onFinalize() {
        // From here on the client reads no events.
        isFinalized = true;
        channel().dropEvents();
        doBehindSends(() -> respond(CpgMessages.done(CpgMessages.FINALIZE, ClientError.OK)));
    }

    @Override
    void onServed() {
        sends.onTime();
        if (group == null) {
            sends.clear();
        }
        if (behindSends != null && (isFinalized ? sends.isEmpty() : sends.isAccepted())) {
            final Runnable task = behindSends;
            behindSends = null;
            task.run();
            serveSoon();
        }
        final ActorRef<Command> self = getContext().getSelf();
        sends.sendTo(group, behindSends != null, bytes -> self.tell(new Receipt(bytes)));
    }

    @Override
    void onFlushed() {
        if (receiving == null) {
            return;
        }
        if (takenBytes >= ACKNOWLEDGED_BYTES) {
            receiving.consumed(takenBytes);
            takenBytes = 0;
        }
        final boolean isExcused = call.update(unreadNs(), behindSends != null) && room() != ClientLag.Room.NONE;
        if (lag.update(isExcused ? 0 : channel().unpaidBytes(), room())) {
            receiving.port().lagging(lag.lag());
            // It may have been waiting to send.
            serveSoon();
        }
    }

    private ClientLag.Room room() {
        final ClientBudget budget = channel().budget();
        if (!budget.isRelieved()) {
            return budget.isExceeded() ? ClientLag.Room.NONE : ClientLag.Room.SCARCE;
        }
        return budget.isTight() ? ClientLag.Room.TIGHT : ClientLag.Room.AMPLE;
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
        if (!isFinalized && (!changed.joined().isEmpty() || !changed.left().isEmpty())) {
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
        final int wholeBytes = content.wholeLength();
        if (wholeBytes <= CpgMessages.MESSAGE_MAX_BYTES) {
            if (!isFinalized) {
                channel()
                        .tell(
                                CpgMessages.delivered(delivered.group(), delivered.sender(), wholeBytes),
                                content,
                                0,
                                wholeBytes);
            }
            return;
        }
        final boolean isOwn = receiving != null && delivered.sender().equals(receiving.self());
        final byte[] original = isOwn ? sends.originalOf(content) : null;
        for (int from = 0; from < content.length() && !isFinalized; from += CpgMessages.MESSAGE_MAX_BYTES) {
            final int partBytes = Math.min(CpgMessages.MESSAGE_MAX_BYTES, content.length() - from);
            final int offset = content.offset() + from;
            final ClientMessage head =
                    CpgMessages.partDelivered(delivered.group(), delivered.sender(), wholeBytes, offset, partBytes);
            if (original == null) {
                channel().tell(head, content, from, partBytes);
            } else {
                final boolean isLast = offset + partBytes == wholeBytes;
                channel()
                        .tell(
                                head,
                                Payload.of(original),
                                offset,
                                partBytes,
                                isLast ? () -> sends.onReturned(original) : () -> {});
            }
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

    /** All groups but those that the nodes use themselves. */
    static SortedMap<String, List<GroupMember>> withoutOwn(final SortedMap<String, List<GroupMember>> groups) {
        final TreeMap<String, List<GroupMember>> others = new TreeMap<>(groups);
        others.remove(ClusterCommands.GROUP);
        others.remove(BUDGET_GROUP);
        others.remove(FILES_GROUP);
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
            final long handle = iterators.add(entries.iterator(), (long) NEXT_BYTES * entries.size());
            return handle == 0
                    ? CpgMessages.done(CpgMessages.ITERATE, ClientError.NO_MEMORY)
                    : CpgMessages.iterator(handle);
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
        sends.close();
        members.remove(membership);
    }
}

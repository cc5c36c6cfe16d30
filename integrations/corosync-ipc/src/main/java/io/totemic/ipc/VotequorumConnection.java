/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.QuorumMessages;
import io.totemic.ipc.core.QuorumNews;
import io.totemic.ipc.core.VotequorumMessages;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.quorum.VoteQuorum;
import io.totemic.spi.NodeServices;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A client of the service votequorum, which reports votes and can change them. */
final class VotequorumConnection extends ClientConnection {

    sealed interface News extends Command {}

    private record VotesChanged(ClientError result) implements News {}

    private record DeviceAnswered(VoteQuorum.DeviceAnswer answer) implements News {}

    private record NewRing(VoteQuorum.RingBegun begun) implements News {}

    private record Verdict(VerdictChanged changed) implements News {}

    private final TotemicNode node;
    private final VoteChanges changes;
    private final QuorumNews news = new QuorumNews();
    private final HeldNews held;
    private VoteQuorum.RingBegun ring;
    private boolean isDevice;
    private boolean isTracking;
    private long context;

    VotequorumConnection(
            final ActorContext<Command> context,
            final ClientChannel channel,
            final TotemicNode node,
            final HeldNews held) {
        super(context, channel);
        this.held = held;
        // The quorum decision waits for a device, so that must hear of each ring at once.
        channel.holdEventsWhile(() -> !isDevice && held.isHeld());
        this.node = node;
        changes = new VoteChanges(node);
        NodeServices.of(node)
                .tellQuorum(new VoteQuorum.SubscribeToRings(
                        context.messageAdapter(VoteQuorum.RingBegun.class, NewRing::new)));
        node.quorum().subscribe(context.messageAdapter(VerdictChanged.class, Verdict::new));
    }

    @Override
    ReceiveBuilder<Command> onNews(final ReceiveBuilder<Command> builder) {
        return builder.onMessage(Verdict.class, message -> {
                    if (news.take(news.isEmpty() ? forDevice(message.changed.status()) : message.changed.status())
                            && isTracking) {
                        notifyChanges();
                    }
                    return serve();
                })
                .onMessage(NewRing.class, message -> {
                    // Before the decision, which waits for the device to poll with this ring id.
                    ring = message.begun;
                    if (isTracking) {
                        notifyMembers();
                    }
                    return serve();
                })
                .onMessage(DeviceAnswered.class, message -> {
                    isDevice = true;
                    respond(VotequorumMessages.done(DeviceCalls.errorOf(message.answer)));
                    return serve();
                })
                .onMessage(VotesChanged.class, message -> {
                    respond(VotequorumMessages.done(message.result));
                    return serve();
                });
    }

    /** A restarted daemon of a device cannot wait for the next decision, which waits for it. It gets the last one. */
    private static QuorumStatus forDevice(final QuorumStatus status) {
        return status.device().name().isEmpty()
                ? status
                : new QuorumStatus(
                        status.explanation().verdict(),
                        status.ringId(),
                        status.members(),
                        status.explanation(),
                        status.nodes(),
                        status.modes(),
                        status.roster(),
                        status.notices(),
                        status.device());
    }

    private void notifyChanges() {

        if (news.isExpectationChanged()) {
            channel()
                    .tell(VotequorumMessages.expectedVotes(
                            context, news.status().verdict().expectedVotes()));
        }
        if (news.isChanged()) {
            notifyQuorum();
        }
    }

    @Override
    boolean isWaiting() {
        return news.isEmpty() || ring == null;
    }

    @Override
    int requestBytes(final int id) {
        return VotequorumMessages.requestBytes(id);
    }

    @Override
    void onRequest(final ClientRequest request) {
        final int first = request.id() == VotequorumMessages.UNTRACK ? 0 : request.s32(16);
        switch (request.id()) {
            case VotequorumMessages.GET_INFO -> {
                final QuorumStatus.Node known = VotequorumMessages.find(news.status(), first, node.self());
                respond(
                        known == null
                                ? VotequorumMessages.done(ClientError.NOT_EXIST)
                                : VotequorumMessages.info(news.status(), known));
            }
            case VotequorumMessages.SET_EXPECTED -> change(changes.setExpectedVotes(first));
            case VotequorumMessages.SET_VOTES -> change(changes.setVotes(request.s32(20), first));
            case VotequorumMessages.TRACK -> respond(VotequorumMessages.done(track(request.u64(16), request.s32(24))));
            case VotequorumMessages.UNTRACK -> {
                respond(VotequorumMessages.done(isTracking ? ClientError.OK : ClientError.NOT_EXIST));
                isTracking = false;
            }
            default ->
                DeviceCalls.commandOf(
                                request,
                                getContext().messageAdapter(VoteQuorum.DeviceAnswer.class, DeviceAnswered::new))
                        .ifPresentOrElse(
                                NodeServices.of(node)::tellQuorum,
                                () -> respond(VotequorumMessages.done(ClientError.MESSAGE_ERROR)));
        }
    }

    @Override
    void onServed() {
        held.onTracking(channel(), isTracking && !isDevice);
    }

    @Override
    void onClosed() {
        held.onTracking(channel(), false);
    }

    private void change(final CompletionStage<ClientError> change) {
        getContext()
                .pipeToSelf(
                        change,
                        (error, failure) -> new VotesChanged(failure == null ? error : ClientError.FAILED_OPERATION));
    }

    private ClientError track(final long newContext, final int flags) {
        if (isTracking) {
            return ClientError.EXIST;
        }
        context = newContext;
        if ((flags & (QuorumMessages.CURRENT | QuorumMessages.CHANGES)) != 0) {
            notifyMembers();
            notifyQuorum();
        }
        isTracking = (flags & (QuorumMessages.CHANGES | QuorumMessages.CHANGES_ONLY)) != 0;
        return ClientError.OK;
    }

    private void notifyMembers() {
        channel().tell(VotequorumMessages.members(context, ring.ringId(), ring.members()));
    }

    private void notifyQuorum() {
        channel().tell(VotequorumMessages.quorum(context, news.status()));
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.ipc.core.QuorumNews;
import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.ipc.core.tool.ToolProtocol;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.ClientBudget;
import io.totemic.protocol.VerdictChanged;
import io.totemic.spi.NodeServices;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/** Serves Totemic's own tools. Each call of a tool is one connection with one {@linkplain ToolProtocol request}. */
final class ToolActor extends AbstractBehavior<ToolActor.Command> {

    sealed interface Command {}

    private record Incoming(ToolCall call) implements Command {}

    private record Verdict(VerdictChanged changed) implements Command {}

    private static final Logger LOG = NodeLoggers.get("totemic.IPC");

    private static final int CALLS_AT_ONCE = 64;
    private static final int SEND_DELAY_MS = 5;

    /** A tool has connected. */
    private record Connecting() implements Command {}

    /** The tool can be sent more. */
    private record Room(ToolCall call) implements Command {}

    /** There is an answer to a call. */
    private record Answered(ToolCall call, ToolAnswer answer) implements Command {}

    /** There will be no more answers. */
    private record Over(ToolCall call) implements Command {}

    private final ClientLoop loop = ClientLoop.here();
    private final ActorRef<Command> self;
    private final Map<String, Tool> tools;
    private final Admission admission;
    private final ToolSocket server;
    private final QuorumNews news;
    private final ClientBudget budget;

    /** The calls with one answer, from the oldest. */
    private final ArrayDeque<ToolCall> calls = new ArrayDeque<>();

    /** The calls with a stream of answers, and the actors that produce them. */
    private final Map<ToolCall, ActorRef<?>> watches = new HashMap<>();

    /**
     * Listens for tools. No other process may serve clients in this network namespace, because the socket of an earlier
     * one is replaced.
     *
     * @param news kept up to date by this actor
     * @param tools the tools by name
     * @param prefix part of the socket's name; empty except in tests
     */
    static Behavior<Command> create(
            final TotemicNode node,
            final QuorumNews news,
            final Map<String, Tool> tools,
            final Admission admission,
            final String prefix) {
        return Behaviors.setup(context -> new ToolActor(context, node, news, tools, admission, prefix));
    }

    private ToolActor(
            final ActorContext<Command> context,
            final TotemicNode node,
            final QuorumNews news,
            final Map<String, Tool> tools,
            final Admission admission,
            final String prefix) {
        super(context);
        this.news = news;
        budget = NodeServices.of(node).journal().host().clients();
        this.tools = tools;
        this.admission = admission;
        self = context.getSelf();
        server = new ToolSocket(prefix, NodeServices.of(node).journal().host(), () -> self.tell(new Connecting()));
        node.quorum().subscribe(context.messageAdapter(VerdictChanged.class, Verdict::new));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Verdict.class, message -> {
                    final boolean isFirst = news.isEmpty();
                    if (news.take(message.changed.status()) && isFirst) {
                        server.keepOpen();
                    }
                    return this;
                })
                .onMessage(Connecting.class, connecting -> onConnecting())
                .onMessage(Incoming.class, incoming -> onReadable(incoming.call))
                .onMessage(Room.class, room -> {
                    room.call.setWaiting(false);
                    return send(room.call);
                })
                .onMessage(Answered.class, answered -> {
                    answered.call.add(answered.answer);
                    return send(answered.call);
                })
                .onMessage(Over.class, over -> {
                    watches.remove(over.call);
                    return send(over.call);
                })
                .onSignal(PostStop.class, signal -> {
                    close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onConnecting() {
        for (ClientSocket socket = server.accept(); socket != null; socket = server.accept()) {
            final ToolCall call = new ToolCall(socket, budget);
            calls.addLast(call);
            loop.watch(socket, () -> self.tell(new Incoming(call)));
            if (calls.size() > CALLS_AT_ONCE) {
                // Processes that connect and neither ask nor read must not keep others out.
                end(calls.getFirst());
            }
        }
        return this;
    }

    private Behavior<Command> onReadable(final ToolCall call) {
        final boolean wasAsked = call.isAsked();
        if (!call.receive() && (wasAsked || !call.isAsked())) {
            end(call);
        } else if (!wasAsked && call.isAsked()) {
            answer(call);
        }
        return this;
    }

    private void answer(final ToolCall call) {
        final List<String> words = call.words();
        final boolean isWatch = !words.isEmpty() && words.get(0).equals(ToolProtocol.WATCH);
        final List<String> named = words.subList(isWatch ? 1 : 0, words.size());
        final Tool tool = named.isEmpty() ? null : tools.get(named.get(0));
        final ClientSocket.Peer peer = call.socket().peer();
        if (tool == null) {
            end(call);
        } else if (!admission.isAdmitted(peer)) {
            LOG.warn("Process {} of user {} may not use {}: see uidgid", peer.pid(), peer.uid(), named.get(0));
            end(call);
        } else if (isWatch) {
            watch(call, tool, named.subList(1, named.size()));
        } else {
            answer(call, tool.answer(named.subList(1, named.size())));
        }
    }

    private void answer(final ToolCall call, final CompletionStage<ToolAnswer> answer) {
        if (answer == null) {
            end(call);
            return;
        }
        loop.forget(call.socket());
        getContext()
                .pipeToSelf(
                        answer,
                        (known, failure) -> new Answered(
                                call, failure == null ? known : ToolAnswer.failed(failure.getMessage() + "\n")));
    }

    private void watch(final ToolCall call, final Tool tool, final List<String> arguments) {
        final Behavior<?> watcher = tool.watch(arguments, answer -> print(call, answer));
        if (watcher == null
                || watches.size() == CALLS_AT_ONCE
                || !call.tryHold((long) CmapConnection.TRACKER_BYTES * arguments.size())) {
            end(call);
            return;
        }
        calls.remove(call);
        final ActorRef<?> watching = getContext().spawnAnonymous(watcher, DispatcherSelector.sameAsParent());
        watches.put(call, watching);
        getContext().watchWith(watching, new Over(call));
    }

    /** Called by watchers, on this loop. Not through the mailbox, where their answers would wait without a bound. */
    private void print(final ToolCall call, final ToolAnswer answer) {
        call.add(answer);
        if (!call.isWaiting()) {
            call.setWaiting(true);
            self.tell(new Room(call));
        }
    }

    private Behavior<Command> send(final ToolCall call) {
        if (!call.send()) {
            end(call);
        } else if (!call.isSent()) {
            if (!call.isWaiting()) {
                call.setWaiting(true);
                loop.after(SEND_DELAY_MS, () -> self.tell(new Room(call)));
            }
        } else if (!watches.containsKey(call) || call.isCutOff()) {
            end(call);
        }
        return this;
    }

    private void end(final ToolCall call) {
        if (!call.socket().isClosed()) {
            loop.close(call.socket());
            call.onEnded();
            calls.remove(call);
            final ActorRef<?> watcher = watches.remove(call);
            if (watcher != null) {
                getContext().stop(watcher);
            }
        }
    }

    private void close() {
        server.close();
        calls.forEach(call -> loop.close(call.socket()));
        watches.keySet().forEach(call -> loop.close(call.socket()));
    }
}

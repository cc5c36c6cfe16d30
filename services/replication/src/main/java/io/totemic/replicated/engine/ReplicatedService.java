/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.HeldLocks;
import io.totemic.async.LockScope;
import io.totemic.async.Reply;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.calls.ServiceEnd;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.engine.ReplicaSignal.CallRead;
import io.totemic.spi.NodeServices;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What the facade of a replicated type calls. CONTRIBUTING.md has an example. Safe from any thread. Every future
 * completes with an {@link Answer}, on a thread that may block.
 */
@InternalApi
public final class ReplicatedService<S, C, R> {
    private final ActorRef<Command<S, C, R>> actor;
    private final PendingCalls calls = new PendingCalls();
    private final Runnable onClose;
    private final HeldLocks locks;

    /** Starts the replica of this node, which is not ready until that replica serves. */
    public ReplicatedService(final TotemicNode node, final ReplicatedType<S, C, R> type) {
        this(node, type, observation -> {});
    }

    /** The observer sees confirmed states, though not each one. It runs on the actor, and must only pass them on. */
    public ReplicatedService(
            final TotemicNode node, final ReplicatedType<S, C, R> type, final Consumer<Observation<S>> observer) {
        final NodeServices services = NodeServices.of(node);
        locks = services.resources().heldLocks();
        final Runnable unexpect = services.registry().expect(type.group());
        actor = services.spawn(RepeatingActor.create(node, type), "totemic-service", ReplicaDispatcher.PROPS);
        onClose = () -> {
            services.registry().onClosing(actor.path());
            unexpect.run();
        };
        calls.callBackOn(services.callbacks());
        calls.shareMemory(services.budget().calls());
        calls.connect(actor, new ReplicaSignal.Attach<>(calls, this::end, observer), RepeatingActor.STOPPED);
    }

    /**
     * Has the command executed once, after the earlier commands of this node.
     *
     * @param growthBytes by how much the state may grow; the answer is {@code TryAgain} if the budget lacks that room
     */
    public CompletionStage<Answer<R>> execute(final C command, final long growthBytes) {
        Objects.requireNonNull(command, "command");
        final long bytes = Math.max(0, growthBytes);
        return call(
                bytes, (interest, client) -> new ReplicaSignal.CallGrowing<>(command, bytes, locks.scope(), client));
    }

    /** The same for a command that carries its own limit. A caller who gives up withdraws it, unless it was sent. */
    public CompletionStage<Answer<R>> execute(final Draft<S, C> draft) {
        return call(
                draft.bytes(),
                (interest, client) -> new ReplicaSignal.CallDraft<>(draft, locks.scope(), interest, client));
    }

    /** The same for a command that only finds something out, and so may outlive a lock of this node. */
    public CompletionStage<Answer<R>> inquire(final C command) {
        return call(
                0,
                (interest, client) ->
                        new ReplicaSignal.CallDraft<>(Draft.of(command), LockScope.NONE, interest, client));
    }

    /**
     * Sends a command of the service itself, also while the application has too many calls pending. The client runs on
     * the actor, and hears nothing if that has stopped.
     */
    public void submit(final Draft<S, C> draft, final Consumer<Answer<R>> client) {
        actor.tell(new ReplicaSignal.CallDraft<>(draft, LockScope.NONE, new Reply<>(), client));
    }

    public boolean isClosed() {
        return calls.isRefusing();
    }

    public CompletionStage<Done> whenStopped() {
        return calls.whenStopped();
    }

    /** A linearizable read, which follows the earlier commands of this node. It is not repeated. */
    public CompletionStage<Answer<S>> read() {
        return call(0, (interest, client) -> new CallRead<>(true, false, (answer, isLatest) -> client.accept(answer)));
    }

    /** Erases the state on all nodes, and closes it there. */
    public CompletionStage<Answer<Void>> destroy() {
        return call(0, ReplicaSignal.CallDestroy::new);
    }

    /** Completes when other nodes have the state, and the replica has stopped. */
    public CompletionStage<Done> close() {
        end(RepeatingActor.STOPPED);
        return calls.whenStopped();
    }

    /** The first half of closing, after which the service can still {@link #submit}. False if it was done before. */
    public boolean refuseCalls() {
        return refuse(RepeatingActor.STOPPED);
    }

    private boolean refuse(final ServiceEnd reason) {
        final boolean isFirst = calls.refuse(reason);
        if (isFirst) {
            onClose.run();
        }
        return isFirst;
    }

    private void end(final ServiceEnd reason) {
        refuse(reason);
        actor.tell(new ReplicaSignal.Close<>());
    }

    private <T> CompletionStage<Answer<T>> call(
            final long bytes, final BiFunction<Reply<?>, Consumer<Answer<T>>, Command<S, C, R>> message) {
        return calls.<Answer<T>>call(
                bytes,
                (cause, explanation) -> switch (cause) {
                    case FULL -> new TryAgain<>(explanation);
                    case ENDED -> new Refused<>(explanation);
                    case INTERRUPTED -> new Unknown<>(explanation);
                },
                call -> actor.tell(message.apply(call.reply(), answer -> call.answer(() -> answer))));
    }
}

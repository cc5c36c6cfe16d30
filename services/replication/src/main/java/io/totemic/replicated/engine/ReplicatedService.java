/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.TotemicNode;
import io.totemic.async.Deadline;
import io.totemic.async.LockScope;
import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.async.Reply;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.calls.ServiceEnd;
import io.totemic.map.BlockingCall;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.ReplicaSignal.CallRead;
import io.totemic.replicated.engine.core.Upkeep;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.Recipient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What the facade of a replicated type calls. The manual has an example. Safe from any thread. Every future
 * completes on a thread that may block, and fails with {@code NotDoneException} if its call was not done.
 */
public final class ReplicatedService<S, C, R> implements OpenState {
    private final ActorRef<Command<S, C, R>> actor;
    private final PendingCalls calls = new PendingCalls();
    private final Runnable onClose;
    private final OpenTerms locks;
    private final boolean hasGuests;
    private final Duration timeout;
    private final Supplier<Optional<String>> obstacle;
    private volatile Optional<Observation<S>> latest = Optional.empty();

    /**
     * Starts the replica of this node, which is not ready until that replica serves.
     *
     * @param onChange runs on the actor when {@link #latest} has changed, and must only pass that on
     */
    public ReplicatedService(final TotemicNode node, final ReplicatedType<S, C, R> type, final Runnable onChange) {
        final NodeServices services = NodeServices.of(node);
        hasGuests = type.machine() instanceof HostingMachine<S, C, R>;
        locks = services.resources().terms();
        timeout = type.timeout();
        final Runnable unexpect = services.registry().expect(type.group());
        final Optional<Keeping.Note> kept = services.registry().keeping().noteOf(type.group());
        actor = services.spawn(RepeatingActor.create(node, type, kept), "totemic-service", ReplicaDispatcher.PROPS);
        onClose = () -> {
            services.registry().onClosing(type.group(), actor.path());
            unexpect.run();
        };
        calls.callBackOn(services.callbacks());
        calls.shareMemory(services.budget().calls());
        obstacle = () -> services.registry().reasonOf(type.group());
        final Consumer<Observation<S>> observer = observation -> {
            latest = Optional.of(observation);
            onChange.run();
        };
        calls.connect(actor, new ReplicaSignal.Attach<>(calls, this::end, observer), RepeatingActor.STOPPED);
    }

    /** The last confirmed state, and the role of the replica; empty before it has started. */
    public Optional<Observation<S>> latest() {
        return latest;
    }

    @Override
    public Optional<String> obstacle() {
        return role() == Role.SERVING ? Optional.empty() : obstacle.get().or(() -> Optional.of("it is starting"));
    }

    @Override
    public boolean hasGuests() {
        return hasGuests;
    }

    @Override
    public void host(final GuestRequest request) {
        actor.tell(new ReplicaSignal.ForClient<>(ReplicaClient.signalOf(request)));
    }

    /** A new state has forgotten nothing. */
    private Role role() {
        return latest.map(now -> now.isNew() ? Role.CATCHING_UP : now.view().role())
                .orElse(Role.SUSPENDED);
    }

    /**
     * Has the command executed once, after the earlier commands of this node. A caller who gives up withdraws it,
     * unless it was sent. A result that needs its place must contain it, because a repetition has a later one.
     */
    public CompletionStage<R> execute(final Draft<S, C> draft) {
        return Refusals.unlessUnsendable(() -> {
            final PendingWrite write =
                    draft.guest().isPresent() ? PendingWrite.UNGUARDED : Refusals.beginWrite(locks, false);
            return calls.<R>write(write, draft.bytes(), call -> send(draft, write, call));
        });
    }

    /** Like {@link #execute}, but waits, and needs no thread for callbacks. Throws {@code NotDoneException}. */
    public R executeAndWait(final Draft<S, C> draft) {
        final PendingWrite write = Refusals.beginWrite(locks, true);
        try {
            return BlockingCall.await(calls.<R>writeBlocking(
                    write, draft.bytes(), Deadline.after(timeout), call -> send(draft, write, call)));
        } catch (final InterruptedException e) {
            throw BlockingCall.interrupted();
        }
    }

    private void send(final Draft<S, C> draft, final PendingWrite write, final PendingCalls.Call<R> call) {
        actor.tell(new ReplicaSignal.CallDraft<>(draft, write.scope(), call.reply(), clientOf(call)));
    }

    /** The same for a command that only finds something out, and so may outlive a lock of this node. */
    public CompletionStage<R> inquire(final C command) {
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

    /**
     * Does what {@link Recipient#receive} says, with the command for the message.
     *
     * @param obstacle says why a command with this result has not added the message; empty if it has
     */
    public CompletableFuture<Optional<String>> receive(
            final Recipient.Postmark postmark, final Draft<S, C> draft, final Function<R, Optional<String>> obstacle) {
        final var relayed = new Upkeep.Relayed(postmark.source(), postmark.after(), postmark.serial());
        final CompletableFuture<Optional<String>> outcome = new CompletableFuture<>();
        submit(
                new Draft<>(draft.bytes(), draft.isTimed(), draft.maker(), Optional.empty(), Optional.of(relayed)),
                answer -> outcome.complete(
                        answer instanceof ReplicatedStateMachine.Done<R> done
                                ? Optional.ofNullable(done.result()).flatMap(obstacle)
                                : Optional.of(Refusals.of(answer, role()).explanation())));
        return outcome;
    }

    @Override
    public boolean isClosed() {
        return calls.isRefusing();
    }

    @Override
    public boolean hasEnded() {
        return isClosed() || latest.flatMap(Observation::ended).isPresent();
    }

    @Override
    public CompletionStage<Done> whenStopped() {
        return calls.whenStopped();
    }

    /** A linearizable read, which follows the earlier commands of this node. It is not repeated. */
    public CompletionStage<S> read() {
        return call(0, (interest, client) -> new CallRead<>(true, false, (answer, isLatest) -> client.accept(answer)));
    }

    /** Stores the limit that {@link Observation#limitBytes} shows on all nodes. Only for a {@link HostingMachine}. */
    public CompletionStage<Void> storeLimit(final long bytes) {
        return this.<R>call(
                        0,
                        (interest, client) ->
                                new ReplicaSignal.CallLimit<>(new LimitRequest<>(bytes, client), interest))
                .thenAccept(done -> {});
    }

    /** Erases the state on all nodes, and closes it there. */
    public CompletionStage<Void> destroy() {
        return call(0, ReplicaSignal.CallDestroy::new);
    }

    /** The same until {@code interest} is complete. The result then says whether anything may have been erased. */
    public CompletionStage<Void> destroy(final Future<?> interest) {
        return call(0, (own, client) -> new ReplicaSignal.CallDestroy<>(interest, client));
    }

    /** The replica stops when other nodes have the state. */
    @Override
    public void close() {
        end(RepeatingActor.STOPPED);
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

    private <T> CompletionStage<T> call(
            final long bytes, final BiFunction<Reply<?>, Consumer<Answer<T>>, Command<S, C, R>> message) {
        return calls.<T>call(
                bytes,
                PendingCalls.notDone(Reason.UNKNOWN),
                call -> actor.tell(message.apply(call.reply(), clientOf(call))));
    }

    private <T> Consumer<Answer<T>> clientOf(final PendingCalls.Call<T> call) {
        return answer -> call.answer(() -> Refusals.resultOf(answer, role()));
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.UnsendableMessageException;
import io.totemic.async.LockScope;
import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.calls.ServiceEnd;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.engine.ReplicaSignal.CallExecute;
import io.totemic.replicated.engine.ReplicaSignal.CallInOrder;
import io.totemic.replicated.engine.ReplicaSignal.Gathered;
import io.totemic.replicated.engine.core.Demanding;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.Standing;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Turns the calls of clients into requests of the core, or answers those that cannot be taken. */
final class Admission<S, C, R> {

    private final ActorRef<Command<S, C, R>> self;
    private final ReplicationSettings<S, C> settings;
    private final Replica core;
    private final Clients<S, R> clients;
    private final ReplicaEffect.Handler handler;
    private final Effects<ReplicaEffect> effects = new Effects<>();
    private final OpenTerms locks;
    private final DiskPromise disks;

    /** The scopes of the commands that actors have sent straight to the replica, and that have no answer yet. */
    private final OpenScopes scopes = new OpenScopes();

    private Optional<ServiceEnd> ended = Optional.empty();

    Admission(
            final ActorRef<Command<S, C, R>> self,
            final ReplicationSettings<S, C> settings,
            final Replica core,
            final Clients<S, R> clients,
            final ReplicaEffect.Handler handler,
            final OpenTerms locks,
            final DiskPromise disks) {
        this.disks = disks;
        this.locks = locks;
        this.self = self;
        this.settings = settings;
        this.core = core;
        this.clients = clients;
        this.handler = handler;
    }

    /** Refuses all further calls. */
    void end(final ServiceEnd reason) {
        ended = Optional.of(reason);
    }

    /** Whether requests are open that must not wait for a round: they would overtake others, or outlive their locks. */
    boolean forbidsWaiting() {
        return clients.line().hasUnanswered() || (core.standing() != Standing.SERVING && !scopes.areSafe());
    }

    /** Gives the waiting commands back to the client if a lock is in doubt. Call this before anything can be sent. */
    void checkLocks() {
        if (!clients.line().scopes().areSafe()) {
            core.refuseWaiting(effects);
            effects.drainTo(ReplicaEffect::applyTo, handler);
        }
    }

    /** Handles the message if it is a call. */
    void on(final Command<S, C, R> message) {
        if (message instanceof CallInOrder<S, C, R> call) {
            executeInOrder(call);
        } else if (message instanceof Execute<S, C, R> execute) {
            execute(execute.command(), execute.replyTo()::tell);
        } else if (message instanceof CallExecute<S, C, R> call) {
            execute(call.command(), call.client());
        } else if (message instanceof ReadOrdered<S, C, R> read) {
            read(read.replyTo()::tell);
        }
    }

    void read(final Consumer<Answer<S>> client) {
        if (isRefusing()) {
            client.accept(refusal());
            return;
        }
        final long request = core.nextRequest();
        clients.addRead(request, client);
        gather();
        core.onReadOrdered(request, effects);
        effects.drainTo(ReplicaEffect::applyTo, handler);
    }

    /** A read outlasts a change of the ring that the commands before it do not, and must not overtake them then. */
    void readAfterSeries(final Consumer<Answer<S>> client) {
        final BooleanSupplier hasFailed = clients.line().watchSeries();
        read(answer -> client.accept(
                answer instanceof Done<S> && hasFailed.getAsBoolean()
                        ? new TryAgain<>("an earlier command is being repeated")
                        : answer));
    }

    /** Reads the state after the last entry that was applied, when clients may see it. */
    void readHere(final Consumer<Answer<S>> client) {
        if (isRefusing()) {
            client.accept(refusal());
            return;
        }
        final long request = core.nextRequest();
        clients.addRead(request, client);
        clients.onRead(request);
    }

    private void execute(final C command, final Consumer<Answer<R>> client) {
        // The registration of a client changes nothing that an application could lose.
        final boolean isWrite = !(command instanceof RepeatableMachine.Numbered<?>);
        final Optional<Answer<R>> unstorable = isWrite && ended.isEmpty() ? disks.refusal() : Optional.empty();
        final long request = core.nextRequest();
        final PendingWrite write = locks.beginWrite();
        scopes.add(request, write.scope());
        clients.addCommand(request, answer -> {
            scopes.remove(request);
            write.end();
            client.accept(isWrite ? disks.checked(answer) : answer);
        });
        if (unstorable.isPresent()) {
            clients.answerCommand(request, unstorable.get());
            return;
        }
        gather();
        submit(request, command, Optional.empty());
    }

    private void executeInOrder(final CallInOrder<S, C, R> call) {
        // The client has gathered these commands, so they wait for no others.
        final boolean isAlone = core.beginGathering();
        // They may have waited in the mailbox for longer than their locks were held.
        final boolean areSafe = areSafe(call.commands());
        final Optional<Answer<R>> unstorable = ended.isEmpty() ? disks.refusal() : Optional.empty();
        for (final CallInOrder.Item<C> item : call.commands()) {
            final long request = clients.line().add(call.series(), item.call());
            clients.line().scopes().add(request, item.scope());
            final boolean isFit = areSafe && !isForOtherRing(item.command());
            if (ended.isEmpty() && (!isFit || clients.line().isBroken() || core.standing() != Standing.SERVING)) {
                clients.answerCommand(request, new TryAgain<>());
            } else if (unstorable.isPresent() && item.isWrite()) {
                clients.answerCommand(request, unstorable.get());
            } else {
                submit(request, item.command(), item.spacers());
            }
        }
        if (isAlone && ended.isEmpty()) {
            core.onGathered(effects);
            effects.drainTo(ReplicaEffect::applyTo, handler);
        }
    }

    /** The client may have made the command before it saw that a node of 0.6 has joined. */
    @MixedWith(Level.V0_6)
    private boolean isForOtherRing(final C command) {
        return command instanceof RepeatableMachine.Numbered<?> numbered
                && (isTooNew(numbered.command()) || isTooNew(numbered.upkeep()));
    }

    @MixedWith(Level.V0_6)
    private boolean isTooNew(final Object part) {
        return part instanceof Demanding demanding && !demanding.isReadableAt(core.level());
    }

    private boolean areSafe(final List<CallInOrder.Item<C>> commands) {
        final ScopeCheck check = new ScopeCheck();
        for (final CallInOrder.Item<C> item : commands) {
            if (check.standingOf(item.scope()) != LockScope.Standing.SAFE) {
                return false;
            }
        }
        return true;
    }

    private void submit(final long request, final C given, final Optional<Spacers<C>> spacers) {
        if (isRefusing()) {
            clients.answerCommand(request, refusal());
            return;
        }
        final byte[] command;
        try {
            command = settings.commands().encode(given);
        } catch (final RuntimeException e) {
            clients.answerCommand(
                    request, new Refused<>(e instanceof UnsendableMessageException ? e.getMessage() : e.toString()));
            return;
        }
        final int mostBytes = settings.waitingBytesMax() / 2;
        if (command.length > mostBytes) {
            clients.answerCommand(
                    request,
                    new Refused<>("the command has " + command.length + " bytes, must have at most " + mostBytes));
            return;
        }
        final List<byte[]> before = spacers.map(all ->
                        Collections.nCopies(all.count(), settings.commands().encode(all.command())))
                .orElse(List.of());
        core.onExecute(request, before, command, effects);
        // At once, because a refusal must stop the rest of a series.
        effects.drainTo(ReplicaEffect::applyTo, handler);
    }

    boolean isRefusing() {
        return ended.isPresent() || clients.unconfirmedBytes() > settings.waitingBytesMax();
    }

    private <T> Answer<T> refusal() {
        return ended.isEmpty()
                ? new TryAgain<>(Reasons.DISKS_BEHIND)
                : new Refused<>(ended.orElseThrow().explanation());
    }

    /** The requests that are in the mailbox now go in one message, which reaches one visit of the token. */
    private void gather() {
        if (core.beginGathering()) {
            self.tell(new Gathered<>());
        }
    }
}

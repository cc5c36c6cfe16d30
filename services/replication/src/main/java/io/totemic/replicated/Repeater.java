/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.budget.SendCredit;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.RepeatableMachine.Numbered;
import io.totemic.replicated.RepeatableMachine.Remembered;
import io.totemic.replicated.RepeatableMachine.Result;
import io.totemic.replicated.ReplicaSignal.CallExecute;
import io.totemic.replicated.ReplicaSignal.CallInOrder;
import io.totemic.replicated.ReplicaSignal.CallRead;
import io.totemic.replicated.ReplicaSignal.Observe;
import io.totemic.replicated.ReplicaSignal.OfNode;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.NotQuorate;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.spi.ReplicaCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The pending commands of one node: has each of them executed once, in the order in which they were added. They go to
 * the replica as a {@link Series}. When one fails, the others of that series are awaited, and the next series begins
 * with the first command that is still open.
 *
 * <p>Part of an actor, which passes each signal back to {@link #on}, and stops when the replica does.
 *
 * @param <M> messages of that actor
 */
@InternalApi
public final class Repeater<S, C, R, M> {
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** After so long without an answer, the credit of these commands goes to the other states of the node. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(2);

    /** Also bounds the answers that all replicas remember for this node. */
    private static final int IN_FLIGHT_MAX = 4_096;

    /** What a command and its answer need beside the sizes that the request states. */
    private static final long COMMAND_BYTES = 128;

    /** The numbers of two commands leave room for so many revisions of the first. */
    private static final long REVISIONS_MAX = 1 << 16;

    /** A command and its client. Called by the actor. */
    public interface Request<S, C, R> {
        /** The command to send now. */
        C command(Observation<S> replica);

        /** Called once. */
        void answer(Answer<R> answer);

        /** The size of the command, if that is known. */
        default long bytes() {
            return 0;
        }

        /** What else the command needs in this state, such as its result, which all replicas remember for a while. */
        default long addedBytes(final S state) {
            return 0;
        }

        /** Whether something else bounds the number and size of such requests, so that none must be refused. */
        default boolean isAdmitted() {
            return false;
        }

        /** Whether the command is not to be sent yet, and later ones wait for it; see {@link Repeater#onReleased}. */
        default boolean isHeld() {
            return false;
        }

        /** Whether the last command may turn out to need a revision, so that later ones must wait for it. */
        default boolean isProvisional() {
            return false;
        }

        /** Whether a provisional command with this result has changed nothing, and another one must replace it. */
        default boolean needsRevision(final R result) {
            return false;
        }

        /** For a command that is always the same. */
        static <S, C, R> Request<S, C, R> of(final C command, final Consumer<Answer<R>> client) {
            return new Request<>() {
                @Override
                public C command(final Observation<S> replica) {
                    return command;
                }

                @Override
                public void answer(final Answer<R> answer) {
                    client.accept(answer);
                }
            };
        }
    }

    /** What is replicated; see {@link ExactlyOnce#create}. */
    public record Subject<S, C, R>(
            TotemicNode node,
            String group,
            StateMachine<S, C, R> machine,
            ReplicationSettings<S, C> settings,
            PayloadCodec<R> results,
            Duration patience,
            Usage usage) {}

    /** What the repeater needs to be passed. */
    public sealed interface Signal<S, R> {}

    private record Named<S, R>(Answer<Result<R>> answer) implements Signal<S, R> {}

    private record Sent(long number, long creditBytes) {}

    private record Answered<S, R>(Series series, List<Sent> sent, List<Batch.Answered<Result<R>>> answers)
            implements Signal<S, R> {}

    private record SendDue<S, R>() implements Signal<S, R> {}

    private record Observed<S, R>(Observation<Remembered<S, R>> observation) implements Signal<S, R> {}

    private record Resume<S, R>() implements Signal<S, R> {}

    private record AnswerDue<S, R>(long answers) implements Signal<S, R> {}

    private record PatienceDue<S, R>(Patience.Due due) implements Signal<S, R> {}

    private final class Call {
        private final Request<S, C, R> request;
        private int revisions;
        private boolean isInFlight;
        private boolean mayBeExecuted;

        private Call(final Request<S, C, R> request) {
            this.request = request;
        }
    }

    /** An ordered read that must not overtake the calls up to this number. */
    private record HeldRead<S>(long after, BiConsumer<Answer<S>, BooleanSupplier> client) {}

    private final Subject<S, C, R> subject;
    private final TimerScheduler<M> timers;
    private final Function<Signal<S, R>, M> wrap;
    private final Consumer<Signal<S, R>> toSelf;
    private final Consumer<Observation<S>> observer;
    private final ActorRef<Command<Remembered<S, R>, Numbered<C>, Result<R>>> replica;
    private final Patience<M> patience;
    private final SendCredit credit;
    private final TreeMap<Long, Call> calls = new TreeMap<>();
    private final Deque<HeldRead<S>> heldReads = new ArrayDeque<>();
    private Observation<S> latest;
    private Place name = Place.NONE;
    private boolean isNaming;
    private Optional<ServiceEnd> ended = Optional.empty();
    private long lastNumber;
    private long bytes;
    private Series series = new Series();
    private long sentUpTo;
    private int inFlight;
    private long creditBytes;
    private long answers;
    private boolean isAnswerDue;
    private boolean isSendDue;
    private boolean isSeriesOver;
    private boolean hasProgressed;

    /** Spawns the replica, and tells {@code observer} of its changes. */
    public Repeater(
            final ActorContext<M> context,
            final TimerScheduler<M> timers,
            final Function<Signal<S, R>, M> wrap,
            final Subject<S, C, R> subject,
            final Props props,
            final Consumer<Observation<S>> observer) {
        this.subject = subject;
        this.timers = timers;
        this.wrap = wrap;
        this.observer = observer;
        final ActorRef<M> self = context.getSelf();
        toSelf = signal -> self.tell(wrap.apply(signal));
        credit = subject.node.services().budget().newCredit(() -> toSelf.accept(new SendDue<>()));
        final ReplicationSettings<S, C> settings = subject.settings;
        replica = context.spawn(
                ReplicatedStateMachine.create(
                        subject.node,
                        subject.group,
                        new RepeatableMachine<>(subject.machine),
                        settings.with(
                                RepeatableMachine.commands(settings.commands()),
                                RepeatableMachine.states(
                                        SerializedPayloads.tolerant(settings.states()),
                                        SerializedPayloads.tolerant(subject.results))),
                        subject.usage),
                "replica",
                props);
        context.watch(replica);
        patience = new Patience<>(
                timers, subject.patience, due -> wrap.apply(new PatienceDue<>(due)), calls.navigableKeySet());
        replica.tell(new Observe<>(observation -> toSelf.accept(new Observed<>(observation))));
        requestName();
    }

    /** Requests a name that no client has had before, not even one of this node before its restart. */
    private void requestName() {
        isNaming = true;
        replica.tell(new CallExecute<>(
                new Numbered<>(Place.NONE, 0, 0, false, null), answer -> toSelf.accept(new Named<>(answer))));
    }

    /** Adds a command, and returns its number. */
    public long add(final Request<S, C, R> request) {
        lastNumber++;
        if (ended.isPresent()) {
            request.answer(new Refused<>(ended.orElseThrow().explanation()));
        } else if (!request.isAdmitted()
                && (calls.size() >= PendingCalls.CALLS_MAX || bytes >= PendingCalls.BYTES_MAX)) {
            request.answer(new TryAgain<>(PendingCalls.TOO_MANY));
        } else {
            calls.put(lastNumber, new Call(request));
            bytes += request.bytes();
            patience.onCall();
            sendSoon();
        }
        return lastNumber;
    }

    /** A command is no longer {@linkplain Request#isHeld held}, or a held one was withdrawn. */
    public void onReleased() {
        sendSoon();
    }

    /** Sends after the calls that are in the mailbox now. */
    private void sendSoon() {
        if (!isSendDue) {
            isSendDue = true;
            toSelf.accept(new SendDue<>());
        }
    }

    /** This command is not sent any more. If it is in flight, it may still be executed. */
    public void withdraw(final long number) {
        if (calls.containsKey(number)) {
            giveUp(number, new TryAgain<>("it was withdrawn"), new Unknown<>("it was withdrawn"));
            releaseReads();
        }
    }

    /** The patience for this command is over, because its call has spent time elsewhere. */
    public void expire(final long number) {
        if (calls.containsKey(number)) {
            onPatienceOver(List.of(number));
            releaseReads();
        }
    }

    /**
     * A linearizable read, without repetition. The client runs on the replica or on the actor. Beside the answer it
     * gets what tells any thread whether that state is still the latest of all.
     *
     * @param isOrdered whether it must follow the commands that were added, even if it could be leased. It waits no
     *     longer than they do.
     */
    public void read(final boolean isOrdered, final BiConsumer<Answer<S>, BooleanSupplier> client) {
        send();
        if (!isOrdered) {
            sendRead(false, client);
        } else if (heldReads.size() >= PendingCalls.CALLS_MAX) {
            client.accept(new TryAgain<>(PendingCalls.TOO_MANY), () -> false);
        } else {
            heldReads.add(new HeldRead<>(lastNumber, client));
            releaseReads();
        }
    }

    /** Passes on the reads that can no longer overtake a call, and returns whether there were any. */
    private boolean releaseReads() {
        final int before = heldReads.size();
        while (!heldReads.isEmpty()) {
            // Once a series is over, any call that is still open may have to be sent again.
            final Long firstToSend = calls.higherKey(isSeriesOver ? 0 : sentUpTo);
            if (firstToSend == null || firstToSend > heldReads.element().after) {
                sendRead(true, heldReads.remove().client);
            } else if (lacksQuorum()) {
                heldReads.remove().client.accept(new NotQuorate<>(), () -> false);
            } else {
                break;
            }
        }
        return heldReads.size() < before;
    }

    private void sendRead(final boolean isOrdered, final BiConsumer<Answer<S>, BooleanSupplier> client) {
        replica.tell(new CallRead<>(
                isOrdered,
                (answer, isLatest) -> client.accept(
                        answer instanceof Done<Remembered<S, R>> done
                                ? new Done<>(done.result().state(), done.place())
                                : refusalOf(answer),
                        isLatest)));
    }

    /** Asks all replicas to erase their state. If the replica cannot ask, it tells {@code refusal} why. */
    public void destroy(final Consumer<String> refusal) {
        send();
        replica.tell(new ReplicaSignal.Destroy<>(refusal));
    }

    /** Passes a command of the node on to the replica. */
    public void tell(final ReplicaCommand command) {
        replica.tell(new OfNode<>(command));
    }

    /** Whether all commands are answered. */
    public boolean isIdle() {
        return calls.isEmpty();
    }

    /** Answers all commands, and refuses later ones. */
    public void end(final ServiceEnd reason) {
        ended = Optional.of(ended.orElse(reason));
        credit.close();
        final String why = ended.orElseThrow().explanation();
        List.copyOf(calls.keySet()).forEach(number -> giveUp(number, new Refused<>(why), new Unknown<>(why)));
        releaseReads();
    }

    /** Why nothing is executed now. */
    public <T> Answer<T> obstacle() {
        if (lacksQuorum()) {
            return new NotQuorate<>();
        }
        return new TryAgain<>(subject.node
                .services()
                .registry()
                .reasonOf(subject.group)
                .orElse("the ring or the disks have not kept up with the calls"));
    }

    private boolean lacksQuorum() {
        return latest != null
                && latest.view().role() == Role.SUSPENDED
                && latest.view().ring() != null;
    }

    /** Handles a signal. */
    public void on(final Signal<S, R> signal) {
        if (signal instanceof Answered<S, R> answered) {
            // Otherwise it is from before a supervisor restarted the actor.
            if (answered.series.equals(series)) {
                final long returned = answered.answers.stream()
                        .mapToLong(each -> answered.sent.get(each.index()).creditBytes)
                        .sum();
                credit.giveBack(returned);
                creditBytes -= returned;
                answers++;
                answered.answers.forEach(each -> onAnswer(answered.sent.get(each.index()).number, each.answer()));
            }
        } else if (signal instanceof SendDue<S, R>) {
            isSendDue = false;
        } else if (signal instanceof Observed<S, R> observed) {
            onObserved(observed.observation);
        } else if (signal instanceof Named<S, R> named) {
            onNamed(named.answer);
        } else if (signal instanceof AnswerDue<S, R> due) {
            isAnswerDue = false;
            if (due.answers == answers) {
                credit.onStuck();
            }
        } else if (signal instanceof PatienceDue<S, R> due) {
            onPatienceOver(patience.onDue(due.due));
        } else {
            resume();
        }
        send();
    }

    private void onPatienceOver(final List<Long> numbers) {
        if (!numbers.isEmpty()) {
            final Answer<R> obstacle = obstacle();
            final Answer<R> unknown =
                    new Unknown<>("it was sent, but not confirmed within " + subject.patience.toMillis() + " ms");
            numbers.forEach(number -> giveUp(number, obstacle, unknown));
        }
    }

    private void onObserved(final Observation<Remembered<S, R>> observation) {
        final View<Remembered<S, R>> view = observation.view();
        latest = new Observation<>(
                new View<>(view.state().state(), view.place(), view.role(), view.ring(), view.self()),
                observation.isLost(),
                observation.isNew(),
                observation.ended(),
                observation.capabilities(),
                observation.ownAbsences(),
                observation.otherAbsences());
        patience.inVain(latest.isLost());
        latest.ended().ifPresent(this::end);
        observer.accept(latest);
        resume();
    }

    private void onNamed(final Answer<Result<R>> answer) {
        isNaming = false;
        if (answer instanceof Done<Result<R>> done) {
            name = name.equals(Place.NONE) ? done.result().client() : name;
        } else if (answer instanceof Refused<Result<R>> refused) {
            end(ServiceEnd.Kind.FAILED.because(refused.reason()));
        } else {
            resumeLater();
        }
    }

    private void resumeLater() {
        timers.startSingleTimer(Resume.class, wrap.apply(new Resume<>()), PAUSE);
    }

    private void resume() {
        if (name.equals(Place.NONE) && !isNaming && isServing()) {
            requestName();
        }
        if (isSeriesOver && inFlight == 0) {
            series = new Series();
            sentUpTo = 0;
            isSeriesOver = false;
            hasProgressed = false;
        }
    }

    private boolean isServing() {
        return latest != null && latest.view().isServing();
    }

    /** Sends what can be sent, commands and ordered reads in the order of their calls. */
    private void send() {
        boolean lacksCredit;
        do {
            lacksCredit = !sendCommands(heldReads.isEmpty() ? lastNumber : heldReads.element().after);
        } while (releaseReads());
        if (!lacksCredit) {
            credit.withdraw();
        }
        if (!isAnswerDue && credit.isMuch(creditBytes)) {
            isAnswerDue = true;
            timers.startSingleTimer(AnswerDue.class, wrap.apply(new AnswerDue<>(answers)), STUCK_AFTER);
        }
    }

    /** Returns false if a command waits for credit. */
    private boolean sendCommands(final long last) {
        if (calls.isEmpty() || !isServing() || name.equals(Place.NONE)) {
            return true;
        }
        boolean hasCredit = true;
        final long heardBelow = calls.firstKey() * REVISIONS_MAX;
        final List<Sent> sent = new ArrayList<>();
        final List<Numbered<C>> commands = new ArrayList<>();
        for (final Map.Entry<Long, Call> next : calls.tailMap(sentUpTo, false).entrySet()) {
            final Call call = next.getValue();
            if (isSeriesOver || inFlight == IN_FLIGHT_MAX || next.getKey() > last || call.request.isHeld()) {
                break;
            }
            final long wanted = COMMAND_BYTES
                    + call.request.bytes()
                    + call.request.addedBytes(latest.view().state());
            hasCredit = credit.take(wanted);
            if (!hasCredit) {
                break;
            }
            sentUpTo = next.getKey();
            inFlight++;
            call.isInFlight = true;
            creditBytes += wanted;
            sent.add(new Sent(sentUpTo, wanted));
            commands.add(new Numbered<>(
                    name,
                    sentUpTo * REVISIONS_MAX + call.revisions,
                    heardBelow,
                    call.mayBeExecuted,
                    call.request.command(latest)));
            isSeriesOver = call.request.isProvisional();
        }
        if (!commands.isEmpty()) {
            final Series current = series;
            replica.tell(new CallInOrder<>(
                    current, commands, answers -> toSelf.accept(new Answered<>(current, sent, answers))));
        }
        return hasCredit;
    }

    private void onAnswer(final long number, final Answer<Result<R>> answer) {
        inFlight--;
        isSeriesOver |= !Series.isFinal(answer);
        hasProgressed |= Series.isFinal(answer);
        final Call call = calls.get(number);
        if (call != null) {
            call.isInFlight = false;
            call.mayBeExecuted |= answer instanceof Unknown<?>;
            if (answer instanceof Done<Result<R>> done) {
                onDone(number, call, done);
            } else if (answer instanceof Refused<?> refused) {
                giveUp(number, refusalOf(answer), new Unknown<>(refused.reason()));
            }
        }
        if (hasProgressed) {
            resume();
        } else if (inFlight == 0) {
            resumeLater();
        }
    }

    private void onDone(final long number, final Call call, final Done<Result<R>> done) {
        if (!done.result().isKnown()) {
            finish(number, new Unknown<>());
        } else if (!call.request.isProvisional()
                || !call.request.needsRevision(done.result().answer())) {
            finish(number, new Done<>(done.result().answer(), done.place()));
        } else if (++call.revisions < REVISIONS_MAX) {
            call.mayBeExecuted = false;
        } else {
            finish(number, new TryAgain<>("others keep changing what it depends on"));
        }
    }

    private void giveUp(final long number, final Answer<R> ifNotExecuted, final Answer<R> otherwise) {
        final Call call = calls.get(number);
        // The client of an earlier command may have withdrawn this one.
        if (call != null) {
            finish(number, call.mayBeExecuted || call.isInFlight ? otherwise : ifNotExecuted);
        }
    }

    private void finish(final long number, final Answer<R> answer) {
        final Request<S, C, R> request = calls.remove(number).request;
        bytes -= request.bytes();
        request.answer(answer);
    }

    private static <T> Answer<T> refusalOf(final Answer<?> answer) {
        if (answer instanceof TryAgain<?> again) {
            return new TryAgain<>(again.reason());
        }
        if (answer instanceof Refused<?> refused) {
            return new Refused<>(refused.reason());
        }
        return answer instanceof Unknown<?> unknown ? new Unknown<>(unknown.reason()) : new NotQuorate<>();
    }
}

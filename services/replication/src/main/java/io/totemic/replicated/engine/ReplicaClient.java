/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.async.LockScope;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.SchedulerClock;
import io.totemic.calls.ServiceEnd;
import io.totemic.memory.SendCredit;
import io.totemic.payload.SerializedPayloads;
import io.totemic.protocol.RareBranch;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.NotQuorate;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.replicated.engine.RepeatableMachine.Result;
import io.totemic.replicated.engine.ReplicaSignal.CallExecute;
import io.totemic.replicated.engine.ReplicaSignal.CallInOrder;
import io.totemic.replicated.engine.ReplicaSignal.CallRead;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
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
 * The one way from a service to its replica: numbers, bounds, batches and repeats the calls of this node. Commands are
 * executed in the order in which they were added. They go to the replica as a series. When one fails, the others of
 * that series are awaited, and the next series begins with the first command that is still open.
 *
 * <p>Part of the actor of the service, which passes each signal back to {@link #on}, and stops when the replica does.
 * Source: {@code docs/decisions/0110-one-client-layer.md}.
 */
public final class ReplicaClient<S, C, R> {
    private static final String CHILD = "replica";
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** After so long without an answer, the credit of these commands goes to the other states of the node. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(2);

    /** Also bounds the answers that all replicas remember for this node. */
    private static final int IN_FLIGHT_MAX = 4_096;

    /** What the client needs to be passed. */
    public sealed interface Signal<S, R> {}

    private record Named<S, R>(Answer<Result<R>> answer) implements Signal<S, R> {}

    /** {@code to} is another client if a supervisor has restarted the actor since. */
    private record Told<S, R>(ReplicaClient<S, ?, R> to, ClientLine.News<Remembered<S, R>, Result<R>> news)
            implements Signal<S, R> {}

    private record ForGuests<S, R>(GuestRequest request) implements Signal<S, R> {}

    private record Due<S, R>(Task task) implements Signal<S, R> {}

    private record PatienceDue<S, R>(Patience.Due due) implements Signal<S, R> {}

    /** What the client and its parts do later. */
    enum Task {
        SEND,
        RESUME,
        CHECK_PROGRESS,
        TICK,
        LAST_TICKS,
        GUESTS,
        DESTROY,
        END_DRAINING,
        LEAVE,
        STOP
    }

    /** An ordered read that must not overtake the calls up to this number. */
    private record HeldRead<S>(long after, BiConsumer<Answer<S>, BooleanSupplier> client) {}

    private final ReplicatedType<S, C, R> type;
    private final NodeServices services;
    private final BiConsumer<Task, Duration> later;
    private final Consumer<Signal<S, R>> toSelf;
    private final Consumer<Observation<S>> observer;
    private final ActorRef<Command<Remembered<S, R>, Numbered<C>, Result<R>>> replica;
    private final Patience<?> patience;
    private final TickTimer<S, C, R> ticks;
    private final Closing closing;
    private final Reception<S, C, R> reception;
    private final SendCredit credit;
    private final TreeMap<Long, PendingCommand<S, C, R>> calls = new TreeMap<>();
    /** The credit of calls that were given up in flight, which returns with their answers. */
    private final Map<Long, Long> creditOfAbandoned = new HashMap<>();

    private final Deque<HeldRead<S>> heldReads = new ArrayDeque<>();
    private Observation<S> latest;
    private Place name = Place.NONE;
    private boolean isNaming;
    private Optional<ServiceEnd> ended = Optional.empty();
    private long lastNumber;
    private long bytes;
    private long series;
    private long sentUpTo;

    private int inFlight;
    private long creditBytes;
    private long executed;
    private boolean isCheckDue;
    private boolean hasAnswersSinceCheck;
    private boolean isSendDue;
    private boolean isSeriesOver;
    private boolean hasProgressed;

    /**
     * Spawns the replica, and tells {@code observer} of its changes.
     *
     * @param kept empty unless a keeper has opened the service
     */
    public <M> ReplicaClient(
            final ActorContext<M> context,
            final TimerScheduler<M> timers,
            final Function<Signal<S, R>, M> wrap,
            final TotemicNode node,
            final ReplicatedType<S, C, R> type,
            final Props props,
            final Absences absences,
            final Optional<Keeping.Note> kept,
            final Consumer<Observation<S>> observer) {
        this.type = type;
        this.observer = observer;
        services = NodeServices.of(node);
        final ActorRef<M> self = context.getSelf();
        toSelf = signal -> self.tell(wrap.apply(signal));
        later = (task, delay) -> timers.startSingleTimer(task, wrap.apply(new Due<>(task)), delay);
        credit = services.budget().newCredit(() -> soon(Task.SEND));
        absences.watchIfGranting(type.machine());
        final var behavior = ReplicaActors.create(
                node,
                type.group(),
                new RepeatableMachine<>(type.machine(), type.hasSessions()),
                onTheWire(type),
                type.usage(),
                absences,
                news -> toSelf.accept(new Told<>(this, news)),
                kept);
        // After a restart that does not wait for children, the last replica may still have the name.
        replica = context.getChild(CHILD).isEmpty()
                ? context.spawn(behavior, CHILD, props)
                : context.spawnAnonymous(behavior, props);
        context.watch(replica);
        patience = new Patience<>(
                timers, type.timeout(), due -> wrap.apply(new PatienceDue<>(due)), calls.navigableKeySet());
        reception = new Reception<>(this, SchedulerClock.of(context.getSystem()));
        ticks = new TickTimer<>(
                SchedulerClock.of(context.getSystem()),
                this,
                type.machine(),
                new Farewell(services.users(), context.getSystem().scheduler(), () -> soon(Task.LAST_TICKS)));
        closing = new Closing(this, type.timeout(), () -> services.registry().onClosing(type.group(), self.path()));
        if (lacksName()) {
            requestName();
        }
    }

    /** The settings with the codecs of what is sent and stored. */
    private static <S, C, R> ReplicationSettings<Remembered<S, R>, Numbered<C>> onTheWire(
            final ReplicatedType<S, C, R> type) {
        final ReplicationSettings<S, C> settings = type.settings();
        final PayloadCodec<S> states = SerializedPayloads.tolerant(settings.states());
        final Optional<PayloadCodec<R>> results = type.results().map(SerializedPayloads::tolerant);
        final PayloadCodec<Remembered<S, R>> remembered = results.map(known -> RepeatableMachine.states(states, known))
                .orElseGet(() -> WithoutSessions.states(states));
        final boolean hasGuests = type.machine() instanceof HostingMachine<S, C, R>;
        final PayloadCodec<Remembered<S, R>> withGuests = type.machine() instanceof HostingMachine<S, C, R> hosting
                ? GuestCodecs.states(remembered, results, hosting::bytesOf)
                : remembered;
        return settings.with(
                type.hasSessions()
                        ? RepeatableMachine.commands(settings.commands(), hasGuests)
                        : WithoutSessions.commands(settings.commands(), hasGuests),
                hasGuests && type.hasSessions() ? UpkeepCodecs.states(withGuests) : withGuests);
    }

    /** What the actor of the service must be sent, so that this request reaches {@link #on}. */
    public static <S, R> Signal<S, R> signalOf(final GuestRequest request) {
        return new ForGuests<>(request);
    }

    public Reception<S, C, R> reception() {
        return reception;
    }

    public TickTimer<S, C, R> ticks() {
        return ticks;
    }

    public Closing closing() {
        return closing;
    }

    /** Has the task done after the messages that are in the mailbox now. Safe from any thread. */
    void soon(final Task task) {
        toSelf.accept(new Due<>(task));
    }

    void later(final Task task, final Duration delay) {
        later.accept(task, delay);
    }

    /** Sends a message to the replica, after the commands that can be sent now. */
    void tell(final ReplicaSignal<Remembered<S, R>, Numbered<C>, Result<R>> message) {
        send();
        replica.tell(message);
    }

    /** The replica runs {@code answer} when it has handled all earlier messages. */
    public void probe(final Runnable answer) {
        replica.tell(new ReplicaSignal.Probe<>(answer));
    }

    private boolean lacksName() {
        return type.hasSessions() && name.equals(Place.NONE);
    }

    /** Requests a name that no client has had before, not even one of this node before its restart. */
    private void requestName() {
        isNaming = true;
        replica.tell(new CallExecute<>(
                Numbered.ofNode(Place.NONE, 0, 0, false, null), answer -> toSelf.accept(new Named<>(answer))));
    }

    /** Adds a command, and returns its number. */
    public long add(final Request<S, C, R> request) {
        ticks.catchUp();
        lastNumber++;
        if (ended.isPresent()) {
            request.answer(new Refused<>(ended.orElseThrow().explanation()));
        } else if (!request.isAdmitted() && isFullWith(0, 0)) {
            request.answer(new TryAgain<>(PendingCalls.TOO_MANY));
        } else {
            calls.put(lastNumber, new PendingCommand<>(request));
            bytes += request.bytes();
            if (type.hasSessions()) {
                patience.onCall();
            }
            sendSoon();
        }
        return lastNumber;
    }

    /** Whether the limit of pending calls is reached, if these calls that wait elsewhere count too. */
    public boolean isFullWith(final int otherCalls, final long otherBytes) {
        return calls.size() + otherCalls >= PendingCalls.CALLS_MAX || bytes + otherBytes >= PendingCalls.BYTES_MAX;
    }

    /** Sends after the calls that are in the mailbox now. */
    void sendSoon() {
        if (!isSendDue) {
            isSendDue = true;
            soon(Task.SEND);
        }
    }

    /** This command is not sent any more. If it is in flight, it may still be executed. */
    public void withdraw(final long number) {
        if (calls.containsKey(number)) {
            giveUp(number, new TryAgain<>("it was withdrawn"), new Unknown<>("it was withdrawn"));
            releaseReads();
        }
    }

    /** Whether this command is open, and a replica may have executed it or may yet. */
    public boolean mayBeExecuted(final long number) {
        return calls.containsKey(number) && calls.get(number).mayBeExecuted();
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
                isOrdered && inFlight > 0,
                (answer, isLatest) -> client.accept(
                        answer instanceof Done<Remembered<S, R>> done
                                ? new Done<>(done.result().state(), done.place())
                                : refusalOf(answer),
                        isLatest)));
    }

    /** Whether all commands are answered. */
    public boolean isIdle() {
        return calls.isEmpty();
    }

    /** How many commands of this client have been executed. */
    long executed() {
        return executed;
    }

    /** Answers all commands, and refuses later ones. */
    public void end(final ServiceEnd reason) {
        ended = Optional.of(ended.orElse(reason));
        credit.close();
        ticks.end();
        reception.end(ended.orElseThrow());
        final String why = ended.orElseThrow().explanation();
        List.copyOf(calls.keySet()).forEach(number -> giveUp(number, new Refused<>(why), new Unknown<>(why)));
        releaseReads();
        closing.onEnded(ended.orElseThrow());
    }

    /** Why nothing is executed now. */
    public <T> Answer<T> obstacle() {
        if (lacksQuorum()) {
            return new NotQuorate<>();
        }
        return new TryAgain<>(services.registry()
                .reasonOf(type.group())
                .orElse("the ring or the disks have not kept up with the calls"));
    }

    private boolean lacksQuorum() {
        return latest != null
                && latest.view().role() == Role.SUSPENDED
                && latest.view().ring() != null;
    }

    /** Handles a signal. */
    public void on(final Signal<S, R> signal) {
        if (signal instanceof Told<S, R> told && equals(told.to)) {
            told.news.observation().ifPresent(this::onObserved);
            onAnswers(told.news.answers());
        } else if (signal instanceof ForGuests<S, R> wrapped) {
            reception.on(wrapped.request);
        } else if (signal instanceof Named<S, R> named) {
            onNamed(named.answer);
        } else if (signal instanceof PatienceDue<S, R> due) {
            onPatienceOver(patience.onDue(due.due));
        } else if (signal instanceof Due<S, R> due) {
            switch (due.task) {
                case SEND -> isSendDue = false;
                case RESUME -> resume();
                case CHECK_PROGRESS -> checkProgress();
                case TICK -> ticks.onDue();
                case LAST_TICKS -> ticks.onLeaving();
                case GUESTS -> reception.onDue();
                case DESTROY -> closing.askToDestroy();
                case END_DRAINING -> closing.onDrainingOver();
                case LEAVE -> closing.leave(type.hasSessions() && isServing());
                case STOP -> closing.onHandedOver();
            }
        }
        send();
    }

    private void checkProgress() {
        isCheckDue = false;
        if (!hasAnswersSinceCheck) {
            credit.onStuck();
        }
    }

    private void onPatienceOver(final List<Long> numbers) {
        if (!numbers.isEmpty()) {
            final Answer<R> obstacle = obstacle();
            final Answer<R> unknown = new Unknown<>("it was sent, but not confirmed in time");
            numbers.forEach(number -> giveUp(number, obstacle, unknown));
        }
    }

    private void onObserved(final Observation<Remembered<S, R>> observation) {
        final Remembered<S, R> shown = observation.view().state();
        latest = observation.with(shown.state(), shown.limitBytes());
        patience.inVain(latest.isLost());
        if (ended.isEmpty()) {
            ticks.onObserved(latest);
        }
        reception.onObserved(latest, observation.view().state().guests());
        // A caller who hears of the end must find the service ended.
        observer.accept(latest);
        latest.ended().ifPresent(this::end);
        resume();
    }

    private void onNamed(final Answer<Result<R>> answer) {
        isNaming = false;
        if (answer instanceof Done<Result<R>> done) {
            name = name.equals(Place.NONE) ? done.result().client() : name;
        } else if (answer instanceof Refused<Result<R>> refused) {
            end(ServiceEnd.Kind.FAILED.because(refused.reason()));
        } else {
            later(Task.RESUME, PAUSE);
        }
    }

    private void resume() {
        if (lacksName() && !isNaming && isServing()) {
            requestName();
        }
        if (isSeriesOver && inFlight == 0) {
            series++;
            sentUpTo = 0;
            isSeriesOver = false;
            hasProgressed = false;
        }
    }

    private boolean isServing() {
        return latest != null && latest.view().isServing();
    }

    /** Sends what can be sent, commands and ordered reads in the order of their calls. */
    public void send() {
        if (!type.hasSessions() && !isServing() && calls.size() > inFlight - creditOfAbandoned.size()) {
            calls.keySet().stream()
                    .filter(number -> !calls.get(number).mayBeExecuted())
                    .toList()
                    .forEach(this::withdraw);
        }
        boolean lacksCredit;
        do {
            lacksCredit = !sendCommands(heldReads.isEmpty() ? lastNumber : heldReads.element().after);
        } while (releaseReads());

        if (!lacksCredit) {
            credit.withdraw();
        }
        if (!isCheckDue && credit.isMuch(creditBytes)) {
            isCheckDue = true;
            hasAnswersSinceCheck = false;
            later(Task.CHECK_PROGRESS, STUCK_AFTER);
        }
    }

    /** Returns false if a command waits for credit. */
    private boolean sendCommands(final long last) {
        if (calls.isEmpty() || !isServing() || lacksName()) {
            return true;
        }
        boolean hasCredit = true;
        boolean isUrgent = false;
        final ScopeCheck scopes = new ScopeCheck();
        final Map<Long, Answer<R>> unsendable = new TreeMap<>();
        final long firstOpen = calls.firstKey();
        final List<CallInOrder.Item<Numbered<C>>> commands = new ArrayList<>();
        for (final var next : calls.tailMap(sentUpTo, false).entrySet()) {
            final PendingCommand<S, C, R> call = next.getValue();
            if (isSeriesOver || inFlight == IN_FLIGHT_MAX || next.getKey() > last || call.request.isHeld()) {
                break;
            }
            final LockScope.Standing locks = scopes.standingOf(call.request.scope());
            if (locks == LockScope.Standing.IN_DOUBT) {
                RareBranch.WRITE_AWAITS_ITS_LOCK.reach();
                later(Task.RESUME, PAUSE);
                break;
            }
            final Optional<Answer<R>> refusal = call.refusalOn(latest, locks);
            if (refusal.isPresent()) {
                unsendable.put(next.getKey(), refusal.get());
                continue;
            }
            final long wanted = call.bytesIn(latest.view().state());
            hasCredit = takeCredit(wanted);
            if (!hasCredit) {
                break;
            }
            sentUpTo = next.getKey();
            inFlight++;
            call.bytesInFlight = wanted;
            isUrgent |= call.request.isUrgent();
            commands.add(new CallInOrder.Item<>(
                    sentUpTo,
                    call.attempt(name, sentUpTo, firstOpen, latest),
                    call.request.scope(),
                    call.request.spacers().map(Spacers::numbered),
                    call.request.isWrite()));
            isSeriesOver = call.isProvisional();
        }
        if (!commands.isEmpty()) {
            replica.tell(new CallInOrder<>(series, commands, isUrgent));
        }
        unsendable.forEach((number, answer) -> giveUp(number, answer, answer));
        return hasCredit;
    }

    /** Locks have a reserve of their own in the budget, and so never wait for the writes to maps. */
    private boolean takeCredit(final long wanted) {
        if (!type.hasSessions()) {
            return true;
        }
        final boolean isTaken = credit.take(wanted);
        creditBytes += isTaken ? wanted : 0;
        return isTaken;
    }

    private void onAnswers(final List<ClientLine.Answered<Result<R>>> answers) {
        long returned = 0;
        for (final ClientLine.Answered<Result<R>> answered : answers) {
            final PendingCommand<S, C, R> call = calls.get(answered.call());
            returned += call == null ? creditOfAbandoned.remove(answered.call()) : call.bytesInFlight;
            executed += answered.answer() instanceof Done<?> ? 1 : 0;
            onAnswer(answered.call(), call, answered.answer());
        }
        if (returned > 0 && type.hasSessions()) {
            credit.giveBack(returned);
            creditBytes -= returned;
            hasAnswersSinceCheck = true;
        }
    }

    private void onAnswer(final long number, final PendingCommand<S, C, R> call, final Answer<Result<R>> answer) {
        inFlight--;
        isSeriesOver |= !ClientLine.isFinal(answer);
        hasProgressed |= ClientLine.isFinal(answer);
        if (call != null) {
            call.onAnswer(answer).ifPresent(last -> finish(number, last));
            if (answer instanceof Unknown<?> && !type.hasSessions()) {
                finish(number, refusalOf(answer));
            }
        }
        if (hasProgressed) {
            resume();
        } else if (inFlight == 0) {
            later(Task.RESUME, PAUSE);
        }
    }

    private void giveUp(final long number, final Answer<R> ifNotExecuted, final Answer<R> otherwise) {
        final PendingCommand<S, C, R> call = calls.get(number);
        // The client of an earlier command may have withdrawn this one.
        if (call != null) {
            if (call.bytesInFlight > 0) {
                creditOfAbandoned.put(number, call.bytesInFlight);
            }
            finish(number, call.mayBeExecuted() ? otherwise : ifNotExecuted);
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

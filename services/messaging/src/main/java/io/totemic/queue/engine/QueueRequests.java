/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.calls.SchedulerClock;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.ConsumerCall;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.map.Reason;
import io.totemic.memory.Pool;
import io.totemic.memory.Weight;
import io.totemic.queue.core.QueueCommand;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.GuestCall;
import io.totemic.spi.OpenState;
import io.totemic.spi.Visit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The calls of clients to queues, and the consumers of their sessions. Part of the actor of a gateway. */
final class QueueRequests implements ClientRequests {

    private static final int SLOTS_MAX = 16_384;

    private final SchedulerClock clock;
    private final Map<Session, Map<Long, SessionConsumer>> consumers = new LinkedHashMap<>();

    QueueRequests(final SchedulerClock clock) {
        this.clock = clock;
    }

    @Override
    public Running make(final Call.ToState call, final OpenState state, final Session session) {
        return make(call, (ProxyQueue) state, session, Optional.empty());
    }

    @Override
    public Running make(final Call.ToState call, final OpenState state, final Session session, final GuestCall guest) {
        return make(call, (ProxyQueue) state, session, Optional.of(guest));
    }

    private Running make(
            final Call.ToState call, final ProxyQueue queue, final Session session, final Optional<GuestCall> guest) {
        if (call instanceof QueueCall.DestroyQueue) {
            return Running.untilVerdict(queue::destroy);
        }
        if (!(call instanceof QueueCall.Consume consume)) {
            return Running.of(answer(call, queue, guest));
        }
        try {
            Optional.ofNullable(consume.repeats())
                    .ifPresent(all -> all.forEach(job -> Occurrences.parse(job.schedule())));
        } catch (final IllegalArgumentException wrong) {
            return Running.of(new Answer.NotDone(Reason.REFUSED, wrong.getMessage()));
        }
        final Answer answer = consume(consume, queue, session, guest.map(GuestCall::visit), Optional.empty());
        guest.map(GuestCall::visit).ifPresent(queue::onListed);
        return Running.of(answer);
    }

    /** A consumer for which this node has no room is withdrawn, and its client hears that from its next call. */
    @Override
    public void onResumed(
            final SessionCall.ResumeSession call,
            final StateName name,
            final OpenState state,
            final Session session,
            final Visit visit) {
        final ProxyQueue queue = (ProxyQueue) state;
        call.consumers().stream()
                .filter(kept -> kept.queue().equals(name.name()))
                .forEach(kept ->
                        consume(kept.toCall(call.session()), queue, session, Optional.of(visit), Optional.of(kept)));
        queue.onListed(visit);
    }

    @Override
    public Optional<Waiting> make(final Call.ToType call, final Session session) {
        return Optional.of(toConsumer((ConsumerCall) call, session));
    }

    private static CompletionStage<Answer> answer(
            final Call call, final ProxyQueue queue, final Optional<GuestCall> guest) {
        if (call instanceof QueueCall.PutJob put) {
            return queue.put(put.toJob(), guest)
                    .thenApply(placed -> new Answer.Effect(placed.place() != null, placed.place(), placed.found()));
        }
        if (call instanceof QueueCall.CancelJob cancel) {
            return queue.change(cancel.id(), new QueueCommand.Cancel(cancel.id()), guest)
                    .thenApply(Answer.Effect::of);
        }
        if (call instanceof QueueCall.RetryJob retry) {
            return queue.change(retry.id(), new QueueCommand.Retry(retry.id()), guest)
                    .thenApply(Answer.Effect::of);
        }
        final QueueCall.CountJobs count = (QueueCall.CountJobs) call;
        return queue.survey(count.deadAfter(), count.repeatedAfter())
                .thenApply(survey -> new Answer.Counts(
                        survey.counts(), survey.dead(), count.repeatedAfter() == null ? null : survey.repeated()));
    }

    private Map<Long, SessionConsumer> consumersOf(final Session session) {
        return consumers.computeIfAbsent(session, absent -> new LinkedHashMap<>());
    }

    private Answer consume(
            final QueueCall.Consume call,
            final ProxyQueue queue,
            final Session session,
            final Optional<Visit> visit,
            final Optional<SessionCall.KeptConsumer> kept) {
        final Map<Long, SessionConsumer> own = consumersOf(session);
        final SessionConsumer known = own.get(call.consumer());
        if (known != null && !known.queue.equals(queue)) {
            return Refusal.ID_IN_USE.because("consumer " + call.consumer() + " has another queue: choose a new number");
        }
        // The replicas know the consumer of a guest by this number, and may still be withdrawing an earlier one.
        if (visit.isPresent()
                && known == null
                && (!Limits.isId(call.consumer()) || queue.hasConsumer(visit.get(), call.consumer()))) {
            return Refusal.ID_IN_USE.because(
                    "consumer " + call.consumer() + " is being stopped, or is out of range: choose a new number");
        }
        if (known == null && own.size() >= Limits.CONSUMERS_IN_SESSION_MAX) {
            return Refusal.TOO_MANY_CONSUMERS.because(
                    "a client can have at most " + Limits.CONSUMERS_IN_SESSION_MAX + " consumers");
        }
        final int more = call.slots() - (known == null ? 0 : known.load());
        if (more > 0
                && !Pool.giving(Weight.TENANT, SLOTS_MAX)
                        .admits(
                                Weight.TENANT,
                                slotsOf(any -> true),
                                slotsOf(other -> other.tenant().equals(session.tenant())),
                                more)) {
            return Refusal.TOO_MANY_CONSUMERS.because("the clients of one node can have at most " + SLOTS_MAX
                    + " slots: consume with fewer, or add a node");
        }
        try {
            own.computeIfAbsent(
                            call.consumer(),
                            absent -> new SessionConsumer(queue, call, visit, kept, session.onNews(), clock.nowNs()))
                    .resize(call.slots());
            return new Answer.Done();
        } catch (final IllegalStateException noRoom) {
            return Refusal.TOO_MANY_CONSUMERS.because(noRoom.getMessage());
        }
    }

    private long slotsOf(final Predicate<Session> sessions) {
        return consumers.entrySet().stream()
                .filter(each -> sessions.test(each.getKey()))
                .flatMap(each -> each.getValue().values().stream())
                .mapToLong(SessionConsumer::load)
                .sum();
    }

    private Waiting toConsumer(final ConsumerCall call, final Session session) {
        final SessionConsumer consumer = consumersOf(session).get(call.consumer());
        if (call instanceof ConsumerCall.StopConsumer) {
            Optional.ofNullable(consumersOf(session).remove(call.consumer())).ifPresent(stopped -> stopped.stop(true));
            return Waiting.not(new Answer.Done());
        }
        if (consumer == null) {
            return Waiting.not(Refusal.NO_SUCH_ID.because("the session has no consumer " + call.consumer()));
        }
        if (call instanceof ConsumerCall.TakeJobs take) {
            consumer.onAsked(take.after(), clock.nowNs());
            return new Waiting(take.waitMs(), consumer::hasNews, consumer::report);
        }
        if (consumer.isAdopting()) {
            return Waiting.not(
                    Refusal.NOT_ATTACHED.because("the queue has not taken over the jobs of the session yet"));
        }
        final CompletableFuture<Boolean> effect = call instanceof ConsumerCall.EndJob end
                ? consumer.end(end)
                : consumer.extend((ConsumerCall.ExtendJob) call);
        final var _ = effect.thenRun(session.onNews());
        final Supplier<Answer> answer = () -> effect.isDone() && !effect.isCompletedExceptionally()
                ? Answer.Effect.of(effect.join())
                : new Answer.NotDone(
                        consumer.isOfGuest ? Reason.NOT_READY : Reason.UNKNOWN, "the queue has not confirmed it");
        return new Waiting(null, effect::isDone, answer);
    }

    @Override
    public Map<Long, SessionConsumer> inboxesOf(final Session session) {
        return consumers.getOrDefault(session, Map.of());
    }

    @Override
    public boolean dependsOnAny(final Session session, final Set<String> groups) {
        return consumersOf(session).values().stream().anyMatch(consumer -> groups.contains(consumer.group));
    }

    @Override
    public void onEnded(final Session session, final boolean isPlanned) {
        consumersOf(session).values().forEach(consumer -> consumer.stop(isPlanned));
        consumers.remove(session);
    }

    @Override
    public void onMoved(final Session session) {
        consumers.remove(session);
    }

    @Override
    public void onTick(final long nowNs) {
        consumers.values().forEach(own -> own.values().removeIf(consumer -> consumer.stopIfUseless(nowNs)));
    }
}

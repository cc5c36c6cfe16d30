/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.queue.QueueStore;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A call that opens, keeps or closes a session, or asks whether a node would take one. */
@InternalApi
public sealed interface SessionCall extends Call {

    /**
     * With a timeout, the client asks for a session that outlives its node.
     *
     * @param version the latest one that the client speaks; null to take that of the node
     */
    record OpenSession(Integer version, String name, Long timeoutMs) implements SessionCall {
        public OpenSession {
            Limits.require(version == null || version >= 1, "version must be 1 or more");
            Limits.require(name == null || timeoutMs != null, "a name needs timeoutMs");
            Optional.ofNullable(name).ifPresent(Limits::checkedName);
            Optional.ofNullable(timeoutMs).map(Duration::ofMillis).ifPresent(Limits::checkedSessionTimeout);
        }

        @Override
        public Optional<Call.Access> access() {
            return Optional.empty();
        }
    }

    /** Asks whether the node would take a session, and which of these states it does not serve. Changes nothing. */
    record CheckStates(List<StateName> states) implements SessionCall {

        public CheckStates {
            states = Limits.checkedList(states, "states", Limits.STATES_IN_SESSION_MAX);
        }

        /** The answer says nothing about the states that the token may not read. */
        @Override
        public Optional<Call.Access> access() {
            return Optional.empty();
        }
    }

    /**
     * Asks whether creating this state would hide one that has the name without the client's prefix. Changes nothing.
     */
    record CheckName(StateName state, String bareName) implements SessionCall, Call.Named {
        public CheckName {
            Limits.require(state != null && !state.isTable(), "state must be map/NAME, queue/NAME or topic/NAME");
            Limits.require(
                    bareName != null && state.name().endsWith(bareName),
                    "bareName must be the name of the state without its prefix");
        }

        @Override
        public Optional<Call.Access> access() {
            return Optional.of(new Call.Access(false, state.name()));
        }
    }

    /** Brings a lasting session to this node, with all that its client still wants. No epoch may be sent twice. */
    record ResumeSession(
            String session,
            long epoch,
            String name,
            List<StateName> states,
            List<KeptLock> locks,
            List<KeptConsumer> consumers)
            implements SessionCall {
        public ResumeSession {
            Limits.require(session != null, "session is missing");
            Limits.require(epoch >= 2, "epoch must be 2 at the first move, and grow with each attempt");
            Optional.ofNullable(name).ifPresent(Limits::checkedName);
            states = Limits.checkedList(states, "states", Limits.STATES_IN_SESSION_MAX);
            locks = Limits.checkedList(locks, "locks", Limits.LOCKS_IN_SESSION_MAX);
            consumers = Limits.checkedList(consumers, "consumers", Limits.CONSUMERS_IN_SESSION_MAX);
            Limits.require(
                    Set.copyOf(states)
                            .containsAll(Stream.concat(
                                            locks.stream()
                                                    .map(lock ->
                                                            lock.toCall(session).table()),
                                            consumers.stream()
                                                    .map(consumer -> consumer.toCall(session)
                                                            .state()))
                                    .toList()),
                    "states must name the state of each lock and consumer");
        }

        /** The node checks each of the names that the call brings along. */
        @Override
        public Optional<Call.Access> access() {
            return Optional.empty();
        }
    }

    /** A request with the fields of its {@link LockCall.Acquire}. With {@code held}, a node has granted it. */
    record KeptLock(long id, String key, String election, boolean shared, Long timeoutMs, boolean held) {
        public KeptLock {
            Limits.checkId(id, "id");
        }

        public LockCall.Acquire toCall(final String session) {
            return new LockCall.Acquire(session, id, key, election, shared, held ? null : timeoutMs, 0L);
        }
    }

    /**
     * A consumer that has the fields of its {@link QueueCall.Consume}, the {@code last} of its news, and the jobs it
     * has not ended.
     */
    record KeptConsumer(
            String queue,
            long consumer,
            Integer slots,
            RetryPolicy redelivery,
            long after,
            List<KeptJob> jobs,
            List<Declaration> repeats) {
        public KeptConsumer {
            Limits.require(queue != null, "queue is missing");
            Limits.checkId(consumer, "consumer");
            Limits.checkId(after, "after");
            jobs = Limits.checkedList(jobs, "jobs", 2 * QueueStore.SLOTS_MAX);
            Limits.require(jobs.stream().allMatch(job -> job.number <= after), "no job can have a number beyond after");
        }

        public QueueCall.Consume toCall(final String session) {
            return new QueueCall.Consume(queue, false, null, session, consumer, slots, redelivery, repeats);
        }
    }

    record KeptJob(long number, String id, Place token) {
        public KeptJob {
            Limits.require(id != null && token != null, "a job needs its id and its token");
        }
    }

    /** Makes a lasting session known to a state. Repeating it is harmless, and may let the state forget answers. */
    record Attach(String session, StateName state, boolean create, Long timeoutMs, Long answeredBelow)
            implements SessionCall, Call.ToState {
        public Attach {
            Limits.require(session != null && state != null, "name a session and a state");
            Limits.require(
                    answeredBelow == null || (answeredBelow >= 0 && answeredBelow <= Limits.NUMBER_MAX),
                    "answeredBelow is no number of a write");
        }

        @Override
        public boolean mayChange() {
            return false;
        }

        @Override
        public Optional<Call.Access> access() {
            return state.toUse();
        }
    }

    /** Without {@code consumers}, each consumer waits for its jobs itself. */
    record Heartbeat(String session, long waitMs, List<Long> consumers) implements SessionCall, Call.OfSession {
        public Heartbeat {
            consumers = consumers == null
                    ? null
                    : Limits.checkedList(consumers, "consumers", Limits.CONSUMERS_IN_SESSION_MAX);
        }
    }

    /** Any node closes a lasting session in the states that the call names. */
    record CloseSession(String session, List<StateName> states) implements SessionCall, Call.OfSession {
        public CloseSession {
            states = states == null ? null : Limits.checkedList(states, "states", Limits.STATES_IN_SESSION_MAX);
        }
    }

    record Unwatch(String session, long id) implements SessionCall, Call.OfSession {}
}

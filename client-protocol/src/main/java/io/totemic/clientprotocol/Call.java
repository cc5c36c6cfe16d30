/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.totemic.annotation.InternalApi;
import io.totemic.map.EncodedKey;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.StateKind;
import java.util.List;
import java.util.Optional;

/** What a client asks of its node. {@code openapi.json} explains the fields; those that were left out are null. */
@InternalApi
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "call")
@JsonSubTypes({
    @JsonSubTypes.Type(value = SessionCall.OpenSession.class, name = "open-session"),
    @JsonSubTypes.Type(value = SessionCall.CheckStates.class, name = "check-states"),
    @JsonSubTypes.Type(value = SessionCall.CheckName.class, name = "check-name"),
    @JsonSubTypes.Type(value = SessionCall.ResumeSession.class, name = "resume-session"),
    @JsonSubTypes.Type(value = SessionCall.Attach.class, name = "attach"),
    @JsonSubTypes.Type(value = SessionCall.Heartbeat.class, name = "heartbeat"),
    @JsonSubTypes.Type(value = SessionCall.CloseSession.class, name = "close-session"),
    @JsonSubTypes.Type(value = LockCall.Acquire.class, name = "acquire"),
    @JsonSubTypes.Type(value = LockCall.Release.class, name = "release"),
    @JsonSubTypes.Type(value = LockCall.Downgrade.class, name = "downgrade"),
    @JsonSubTypes.Type(value = LockCall.PublishValue.class, name = "publish-value"),
    @JsonSubTypes.Type(value = LockCall.GetLeader.class, name = "get-leader"),
    @JsonSubTypes.Type(value = LimitCall.SetLimits.class, name = "set-limits"),
    @JsonSubTypes.Type(value = LimitCall.GetLimits.class, name = "get-limits"),
    @JsonSubTypes.Type(value = MapCall.Get.class, name = "get"),
    @JsonSubTypes.Type(value = MapCall.Reserve.class, name = "reserve"),
    @JsonSubTypes.Type(value = MapCall.Read.class, name = "read"),
    @JsonSubTypes.Type(value = MapCall.Count.class, name = "count"),
    @JsonSubTypes.Type(value = MapCall.Scan.class, name = "scan"),
    @JsonSubTypes.Type(value = MapCall.Write.class, name = "write"),
    @JsonSubTypes.Type(value = MapCall.Destroy.class, name = "destroy"),
    @JsonSubTypes.Type(value = MapCall.Watch.class, name = "watch"),
    @JsonSubTypes.Type(value = SessionCall.Unwatch.class, name = "unwatch"),
    @JsonSubTypes.Type(value = TopicCall.Publish.class, name = "publish"),
    @JsonSubTypes.Type(value = TopicCall.ReadEvents.class, name = "read-events"),
    @JsonSubTypes.Type(value = TopicCall.LastPlace.class, name = "last-place"),
    @JsonSubTypes.Type(value = TopicCall.WatchTopic.class, name = "watch-topic"),
    @JsonSubTypes.Type(value = TopicCall.DestroyTopic.class, name = "destroy-topic"),
    @JsonSubTypes.Type(value = QueueCall.PutJob.class, name = "put-job"),
    @JsonSubTypes.Type(value = QueueCall.CancelJob.class, name = "cancel-job"),
    @JsonSubTypes.Type(value = QueueCall.RetryJob.class, name = "retry-job"),
    @JsonSubTypes.Type(value = QueueCall.CountJobs.class, name = "count-jobs"),
    @JsonSubTypes.Type(value = QueueCall.DestroyQueue.class, name = "destroy-queue"),
    @JsonSubTypes.Type(value = QueueCall.Consume.class, name = "consume"),
    @JsonSubTypes.Type(value = ConsumerCall.TakeJobs.class, name = "take-jobs"),
    @JsonSubTypes.Type(value = ConsumerCall.EndJob.class, name = "end-job"),
    @JsonSubTypes.Type(value = ConsumerCall.ExtendJob.class, name = "extend-job"),
    @JsonSubTypes.Type(value = ConsumerCall.StopConsumer.class, name = "stop-consumer")
})
public sealed interface Call permits Call.Named, Call.InSession, SessionCall, LockCall {

    /** The number of the latest {@link ProtocolVersion}. */
    int VERSION = 9;

    /** What the token must allow; empty if the call concerns only its session, and what that already has. */
    Optional<Access> access();

    /** The state to which a lasting session must be attached for this call; empty if it needs none. */
    default Optional<StateName> attachesTo() {
        return Optional.empty();
    }

    /** The queues and topics to which the state of this call passes jobs and events. */
    default List<Recipient> recipients() {
        return List.of();
    }

    /** {@code create} says whether a keeper creates the state if it does not exist. */
    record Recipient(StateName state, boolean create) {}

    /**
     * Lets a lasting session repeat a write on any node.
     *
     * @param number greater than those of the session's earlier writes to the same state
     * @param underLock whether the write must not be made once a lock of the session may have passed on
     */
    record Once(long number, boolean underLock) {
        public Once {
            Limits.require(number >= 1 && number <= Limits.NUMBER_MAX, "number must be 1.." + Limits.NUMBER_MAX);
        }
    }

    /** A write that can carry a number. */
    sealed interface Numbered extends ToState
            permits MapCall.Write, TopicCall.Publish, QueueCall.PutJob, QueueCall.CancelJob, QueueCall.RetryJob {

        /** Null if it has no number. */
        Once once();

        Numbered with(Once once);

        @Override
        default Optional<StateName> attachesTo() {
            return Optional.of(state());
        }
    }

    /** Reading or writing the state or the lock of this name. */
    record Access(boolean isWrite, String name) {}

    /** A call that names a replicated state. */
    sealed interface Named extends Call permits Call.ToState, Call.ToWatch, SessionCall.CheckName, LockCall.GetLeader {

        StateName state();
    }

    /** A call that needs a session. */
    sealed interface InSession extends Call permits OfSession, ToWatch, LockCall.Acquire {
        String session();
    }

    /** A call that names neither a state nor a lock. */
    sealed interface OfSession extends InSession
            permits Call.ToType,
                    SessionCall.Heartbeat,
                    SessionCall.CloseSession,
                    LockCall.Release,
                    LockCall.Downgrade,
                    LockCall.PublishValue,
                    SessionCall.Unwatch {
        @Override
        default Optional<Access> access() {
            return Optional.empty();
        }
    }

    /** A call to a replicated state. A type that the Java client does not know has calls of its own. */
    non-sealed interface ToState extends Named {

        /** Whether a keeper creates the state if it does not exist. */
        default boolean create() {
            return false;
        }

        Long timeoutMs();

        /** Whether the outcome is unknown if the state does not answer. */
        boolean mayChange();

        @Override
        default Optional<Access> access() {
            return Optional.of(new Access(mayChange(), state().name()));
        }

        /** The session with which the call ends; null if it has none. */
        default String session() {
            return null;
        }
    }

    /** A call about something that a type keeps for the session. */
    non-sealed interface ToType extends OfSession {
        StateKind kind();
    }

    /** Asks to be told of changes: of all, unless it has a key. */
    non-sealed interface ToWatch extends InSession, Named {
        long id();

        @Override
        default Optional<Access> access() {
            return Optional.of(new Access(false, state().name()));
        }

        default EncodedKey key() {
            return EncodedKey.exactly(Bytes.of(new byte[0]));
        }

        default boolean prefix() {
            return true;
        }
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.LockScope;
import io.totemic.async.PendingWrite;
import io.totemic.async.Stall;
import io.totemic.client.transport.Transport.Answered;
import io.totemic.client.transport.Transport.Failed;
import io.totemic.client.transport.Transport.Response;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.map.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A queue of calls that go to the node in batches, one batch at a time, and so keep their order. A call is sent again
 * until its deadline. A write is sent again only if it was certainly not made, or if it has a number by which its state
 * recognises it. Part of the loop.
 */
final class Lane {

    private static final Duration STALL_OF_READS = Duration.ofSeconds(1);

    /** Outlasts the move to another node. */
    private static final Duration STALL_OF_WRITES = Duration.ofSeconds(5);

    private static final int PENDING_MAX = 32_768;
    private static final long PENDING_BYTES_MAX = 16L * 1024 * 1024;
    private static final long BATCH_BYTES = 256 * 1024;

    /** All replicas remember the answers to the last batch. Larger ones are worth a call that lets them forget. */
    private static final long REMEMBERED_BYTES_MAX = 1_024;

    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Duration FORGOTTEN_AFTER = Duration.ofSeconds(1);

    /** What follows from not knowing whether a call was made. */
    enum Kind {
        /** It can be made twice. */
        REPEATABLE,
        /** It must be made at most once. */
        WRITE
    }

    /** An answer, and when its call was sent. */
    record Result(Answer answer, long sentNs) {}

    /** How a state knows a write: by its number within one attachment of one session. */
    private record Numbering(Session session, StateName state, long attachment, long number) {
        boolean holdsIn(final Session now) {
            return session.equals(now) && session.attachmentTo(state) == attachment;
        }
    }

    /** Makes a call just before it is sent. */
    interface Draft {
        Call toCall(Session session, long timeoutMs);

        /** While this is false, the later calls wait too. Whoever makes it true calls {@link Lane#send}. */
        default boolean isReady() {
            return true;
        }
    }

    private static final class Pending {
        private final CompletableFuture<Result> result = new CompletableFuture<>();
        private final Kind kind;
        private final long bytes;
        private final Terms terms;
        private final Draft draft;
        /** Ends when the call is neither in the queue nor in flight. */
        private final PendingWrite write;

        private Runnable cancelTimer;
        private boolean isInFlight;

        /** Its last draft; null before the first. */
        private Call drafted;

        /** Null unless it is a write that takes a number, and was sent. */
        private Numbering numbering;

        /** Whether an earlier attempt may have been made. */
        private boolean isInDoubt;

        /** Whether a node may still be working on an attempt whose answer the client no longer awaits. */
        private boolean isAstray;

        /** Why the last attempt was not done; null if there was none. */
        private Answer.NotDone obstacle;

        private Pending(
                final Kind kind, final long bytes, final Terms terms, final Draft draft, final PendingWrite write) {
            this.write = write;
            this.kind = kind;
            this.bytes = bytes;
            this.terms = terms;
            this.draft = draft;
        }
    }

    private final Loop loop;
    private final Attachment attachment;
    private final Set<Pending> queue = new LinkedHashSet<>();
    private long pendingBytes;
    private boolean isBusy;
    private String closedBecause;
    private boolean hasDoubts;

    /** The state whose answer is awaited, and since when. */
    private Optional<StateName> awaited = Optional.empty();

    private long sentAtNs;
    private Runnable cancelForgetting = () -> {};

    Lane(final Loop loop, final Attachment attachment) {
        this.loop = loop;
        this.attachment = attachment;
    }

    /** Safe from any thread. The future completes on the loop, and fails only if the caller cancels it. */
    CompletableFuture<Result> add(final Kind kind, final long bytes, final Terms terms, final Draft draft) {
        final Pending call = new Pending(
                kind, bytes, terms, draft, kind == Kind.WRITE ? terms.write().request() : PendingWrite.UNGUARDED);
        loop.run(() -> admit(call));
        return call.result;
    }

    /** Sends nothing before that. A state takes the numbered writes of a session only in their order. */
    void startAfter(final CompletableFuture<?> earlier) {
        if (!earlier.isDone()) {
            loop.run(() -> {
                isBusy = true;
                final var _ = earlier.thenRunAsync(this::resume, loop::run);
            });
        }
    }

    private void admit(final Pending call) {
        if (closedBecause != null) {
            refuse(call, new Answer.NotDone(Reason.REFUSED, closedBecause));
        } else if (!call.terms.isBlocking() && (queue.size() >= PENDING_MAX || pendingBytes >= PENDING_BYTES_MAX)) {
            refuse(
                    call,
                    new Answer.NotDone(
                            Reason.NOT_READY,
                            "too many calls are pending, at most " + PENDING_MAX + " calls or " + PENDING_BYTES_MAX
                                    + " bytes: wait for earlier ones"));
        } else {
            queue.add(call);
            pendingBytes += call.bytes;
            call.cancelTimer = loop.at(call.terms.deadlineNs(), () -> onDeadline(call));
            send();
        }
    }

    private void onDeadline(final Pending call) {
        if (call.isInFlight) {
            // The node ends the call at about this time too, and knows better what became of it.
            call.cancelTimer = loop.after(
                    Attachment.GRACE,
                    () -> refuse(call, unanswered(call.kind, "the node has not answered within the timeout")));
        } else if (!attachment.isServing()) {
            refuse(call, attachment.refusal());
        } else {
            refuse(
                    call,
                    Objects.requireNonNullElse(
                            call.obstacle,
                            new Answer.NotDone(
                                    Reason.NOT_READY, "earlier calls were not answered within the timeout")));
        }
    }

    private static Answer.NotDone unanswered(final Kind kind, final String why) {
        return new Answer.NotDone(kind == Kind.WRITE ? Reason.UNKNOWN : Reason.NOT_READY, why);
    }

    /** Sends the next batch, if that is possible now. */
    void send() {
        final Session session = attachment.session();
        if (awaited.isPresent() && loop.nowNs() - sentAtNs > SLOW_NS) {
            attachment.onHindered(awaited.get());
        }
        // Writes to a node that does not answer would only end as unknown.
        if (isBusy || !attachment.isServing()) {
            return;
        }
        final List<Pending> taken = takeBatch(session);
        if (taken.isEmpty()) {
            return;
        }
        final List<Pending> batch = new ArrayList<>(taken.size());
        final long sentNs = loop.nowNs();
        final List<Call> calls = new ArrayList<>(batch.size());
        long longestMs = 0;
        for (final Pending call : taken) {
            if (call.result.isDone()) {
                // It was behind a write whose outcome has just become unknown.
                continue;
            }
            final long timeoutMs = Math.max(
                    1,
                    Math.min(
                            Limits.CALL_TIMEOUT_MAX.toMillis(),
                            TimeUnit.NANOSECONDS.toMillis(call.terms.deadlineNs() - sentNs)));
            final Call drafted = call.draft.toCall(session, timeoutMs);
            call.drafted = drafted;
            final Optional<Call.Named> preparation = preparationOf(drafted, session, timeoutMs);
            if (preparation.isPresent() && batch.isEmpty()) {
                prepare(session, call, preparation.get(), timeoutMs);
                return;
            }
            if (preparation.isPresent()) {
                break;
            }
            longestMs = Math.max(longestMs, timeoutMs);
            call.isInFlight = true;
            batch.add(call);
            if (drafted instanceof Call.Numbered write) {
                calls.add(numbered(call, write, session));
            } else {
                call.numbering = null;
                calls.add(drafted);
            }
        }
        if (batch.isEmpty()) {
            loop.run(this::send);
            return;
        }
        final Optional<StateName> state =
                calls.get(0) instanceof Call.Named named ? Optional.of(named.state()) : Optional.empty();
        exchange(session, calls, longestMs, state, response -> onResponse(batch, response, sentNs));
    }

    private static Call numbered(final Pending call, final Call.Numbered write, final Session session) {
        if (call.numbering == null || !call.numbering.holdsIn(session)) {
            call.numbering =
                    new Numbering(session, write.state(), session.attachmentTo(write.state()), session.nextNumber());
        }
        return write.with(new Call.Once(call.numbering.number, call.write.isInAnyTerm()));
    }

    /** Tells the attachment of a state that keeps the client waiting, since another node may serve it. */
    private void exchange(
            final Session session,
            final List<Call> calls,
            final long timeoutMs,
            final Optional<StateName> state,
            final Consumer<Response> onResponse) {
        isBusy = true;
        awaited = state;
        sentAtNs = loop.nowNs();
        session.send(calls, Attachment.GRACE.plusMillis(timeoutMs), response -> {
            awaited = Optional.empty();
            if (response instanceof Answered answered
                    && isWorthRepeating(answered.answers().get(0))) {
                state.ifPresent(attachment::onHindered);
            }
            onResponse.accept(response);
        });
    }

    /** What must be answered before this call is sent: the check of a new name, and then the attachment. */
    private Optional<Call.Named> preparationOf(final Call call, final Session session, final long timeoutMs) {
        final boolean mayCreate = call instanceof Call.ToState toState && toState.create();
        if (mayCreate && session.version.knowsBareNames()) {
            final Optional<SessionCall.CheckName> check = attachment.known.checkOf(((Call.ToState) call).state());
            if (check.isPresent()) {
                return Optional.of(check.get());
            }
        }
        return call.attachesTo()
                .filter(state -> session.attachmentTo(state) == 0)
                .map(state -> new SessionCall.Attach(session.id, state, mayCreate, timeoutMs, null));
    }

    /** The call that needs the preparation shares its fate, and is not in flight itself. */
    private void prepare(final Session session, final Pending call, final Call.Named first, final long timeoutMs) {
        final long epoch = session.epoch();
        exchange(session, List.of(first), timeoutMs, Optional.of(first.state()), response -> {
            final Answer answer = attachment.known.explain(first, answerOf(response, 0, Kind.REPEATABLE));
            if (isWorthRepeating(answer)) {
                call.obstacle = (Answer.NotDone) answer;
                loop.after(Attachment.PAUSE, this::resume);
                return;
            }
            if (answer instanceof Answer.NotDone notDone) {
                refuse(call, notDone);
            } else if (first instanceof SessionCall.CheckName) {
                attachment.known.onNameRight(first.state());
            } else if (session.epoch() == epoch) {
                session.onAttached(first.state());
            }
            loop.run(this::resume);
        });
    }

    private List<Pending> takeBatch(final Session session) {
        if (hasDoubts) {
            giveUpDoubtful(session);
        }
        final List<Pending> batch = new ArrayList<>();
        final List<Pending> cancelled = new ArrayList<>(0);
        final List<Pending> outlived = new ArrayList<>(0);
        long bytes = 0;
        for (final Pending call : queue) {
            if (call.result.isDone()) {
                cancelled.add(call);
                continue;
            }
            final LockScope.Standing locks = call.write.scope().standing();
            if (locks == LockScope.Standing.IN_DOUBT) { // The next heartbeat resumes this lane.
                break;
            }
            if (locks == LockScope.Standing.LOST) {
                outlived.add(call);
                continue;
            }
            if (!call.draft.isReady()) {
                break;
            }
            bytes += call.bytes;
            if (batch.size() == Limits.CALLS_IN_BATCH_MAX || (bytes > BATCH_BYTES && !batch.isEmpty())) {
                break;
            }
            batch.add(call);
        }
        cancelled.forEach(this::remove);
        outlived.forEach(call -> refuse(call, new Answer.NotDone(Reason.NOT_READY, LockScope.LOST)));
        return batch;
    }

    /** A write cannot be repeated once its session, or the memory of its state, is gone. */
    private void giveUpDoubtful(final Session session) {
        final List<Pending> doubtful =
                queue.stream().filter(call -> call.isInDoubt).toList();
        hasDoubts = !doubtful.isEmpty();
        doubtful.stream()
                .filter(call -> !call.numbering.holdsIn(session))
                .forEach(call -> refuse(
                        call,
                        new Answer.NotDone(Reason.UNKNOWN, "the session has ended before the write was confirmed")));
    }

    private void onResponse(final List<Pending> batch, final Response response, final long sentNs) {
        final List<Answer> answers = new ArrayList<>(batch.size());
        int lastWrite = -1;
        for (int i = 0; i < batch.size(); i++) {
            answers.add(answerTo(batch.get(i), i, response));
            lastWrite = batch.get(i).kind == Kind.WRITE && !isWorthRepeating(answers.get(i)) ? i : lastWrite;
        }
        boolean isRepeating = false;
        for (int i = 0; i < batch.size(); i++) {
            final Pending call = batch.get(i);
            call.isInFlight = false;
            if (!queue.contains(call)) {
                endWrite(call);
            }
            // A thread that did not wait for this write may have made the later one. Numbers rule that out.
            final boolean isOvertaken =
                    i < lastWrite && call.kind == Kind.WRITE && !call.terms.isBlocking() && call.numbering == null;
            if (isWorthRepeating(answers.get(i))
                    && !isOvertaken
                    && closedBecause == null
                    && loop.nowNs() - call.terms.deadlineNs() < 0) {
                call.obstacle = (Answer.NotDone) answers.get(i);
                isRepeating = true;
            } else {
                answers.set(i, finalAnswerTo(call, answers.get(i)));
                remove(call);
                call.result.complete(new Result(answers.get(i), sentNs));
            }
        }
        if (answers.stream().anyMatch(Lane::isUnknown)) {
            refuseLaterWrites();
        }
        forgetLater(batch, answers);
        if (isRepeating) {
            loop.after(Attachment.PAUSE, this::resume);
        } else {
            loop.run(this::resume);
        }
    }

    private static boolean isUnknown(final Answer answer) {
        return answer instanceof Answer.NotDone notDone && notDone.reason() == Reason.UNKNOWN;
    }

    /** Only the replicas know what has become of an earlier attempt, and only they say that a state is full. */
    private static Answer finalAnswerTo(final Pending call, final Answer last) {
        return call.isInDoubt
                        && last instanceof Answer.NotDone notDone
                        && !Reason.FULL.name().equals(notDone.code())
                ? new Answer.NotDone(Reason.UNKNOWN, notDone.explanation())
                : last;
    }

    private void forgetLater(final List<Pending> batch, final List<Answer> answers) {
        Numbering last = null;
        long bytes = 0;
        for (int i = 0; i < batch.size(); i++) {
            if (batch.get(i).numbering != null) {
                last = batch.get(i).numbering;
                bytes += answers.get(i).contentBytes();
            }
        }
        if (last != null) {
            final Numbering heard = last;
            cancelForgetting.run();
            cancelForgetting =
                    bytes > REMEMBERED_BYTES_MAX ? loop.after(FORGOTTEN_AFTER, () -> forget(heard)) : () -> {};
        }
    }

    private void forget(final Numbering last) {
        final Session session = last.session;
        if (queue.stream().anyMatch(call -> call.numbering != null) || !attachment.isServing()) {
            cancelForgetting =
                    last.holdsIn(attachment.session()) ? loop.after(FORGOTTEN_AFTER, () -> forget(last)) : () -> {};
        } else if (last.holdsIn(attachment.session())) {
            session.send(
                    List.of(new SessionCall.Attach(session.id, last.state, false, null, last.number + 1)),
                    Attachment.GRACE,
                    response -> {});
        }
    }

    /** A write with an unknown outcome may still be made, and would then overwrite those that were queued behind it. */
    private void refuseLaterWrites() {
        final var why = new Answer.NotDone(
                Reason.NOT_READY, "it could have overtaken an earlier write whose outcome is unknown");
        queue.stream()
                .filter(call -> call.kind == Kind.WRITE && !call.terms.isBlocking() && !call.isInFlight)
                .toList()
                .forEach(call -> end(call, why));
    }

    private void resume() {
        isBusy = false;
        send();
    }

    /** A numbered write whose outcome is unknown counts as one that is worth repeating. */
    private Answer answerTo(final Pending call, final int index, final Response response) {
        final Answer answer = attachment.known.explain(call.drafted, answerOf(response, index, call.kind));
        call.isAstray = answer instanceof Answer.NotDone
                && (call.isAstray || (response instanceof Failed && isUnknown(answer)));
        if (call.numbering == null || !isUnknown(answer)) {
            return answer;
        }
        call.isInDoubt = true;
        hasDoubts = true;
        return new Answer.NotDone(Reason.NOT_READY, ((Answer.NotDone) answer).explanation());
    }

    private static Answer answerOf(final Response response, final int index, final Kind kind) {
        if (response instanceof Failed failed) {
            return switch (failed.failure()) {
                case UNREACHABLE, BUSY -> new Answer.NotDone(Reason.NOT_READY, failed.explanation());
                case DENIED, MALFORMED -> new Answer.NotDone(Reason.REFUSED, failed.explanation());
                case UNKNOWN -> unanswered(kind, failed.explanation());
            };
        }
        final Answer answer = ((Answered) response).answers().get(index);
        return answer instanceof Answer.SessionEnded ended
                ? new Answer.NotDone(
                        Reason.NOT_READY, Objects.requireNonNullElse(ended.explanation(), Attachment.SESSION_UNKNOWN))
                : answer;
    }

    private static boolean isWorthRepeating(final Answer answer) {
        return answer instanceof Answer.NotDone notDone
                && (notDone.reason() == Reason.NOT_READY || notDone.reason() == Reason.NOT_QUORATE);
    }

    private void refuse(final Pending call, final Answer.NotDone why) {
        final boolean isOpen = queue.contains(call);
        end(call, why);
        if (isOpen && call.isInDoubt) {
            refuseLaterWrites();
        }
    }

    private void end(final Pending call, final Answer.NotDone why) {
        remove(call);
        call.result.complete(
                new Result(call.isInDoubt ? new Answer.NotDone(Reason.UNKNOWN, why.explanation()) : why, loop.nowNs()));
    }

    private void remove(final Pending call) {
        if (queue.remove(call)) {
            pendingBytes -= call.bytes;
            call.cancelTimer.run();
        }
        if (!call.isInFlight) {
            endWrite(call);
        }
    }

    /** A node gives a write up at its deadline, and until then a release must not overtake it. */
    private void endWrite(final Pending call) {
        if (call.isAstray && call.write.isInAnyTerm()) {
            loop.at(call.terms.deadlineNs(), call.write::end);
        } else {
            call.write.end();
        }
    }

    boolean hasWrites() {
        return queue.stream().anyMatch(call -> call.kind == Kind.WRITE);
    }

    /** Refuses new calls. Completes when the pending ones are over, or were given up because none has ended lately. */
    CompletableFuture<Void> close(final String why) {
        closedBecause = why;
        Stall.watch(hasWrites() ? STALL_OF_WRITES : STALL_OF_READS, queue::size, loop::after, () -> abort(why));
        return CompletableFuture.allOf(queue.stream().map(call -> call.result).toArray(CompletableFuture<?>[]::new))
                .exceptionally(cancelled -> null);
    }

    /** Ends all calls now. */
    void abort(final String why) {
        closedBecause = why;
        List.copyOf(queue)
                .forEach(call -> refuse(
                        call, call.isInFlight ? unanswered(call.kind, why) : new Answer.NotDone(Reason.REFUSED, why)));
    }
}

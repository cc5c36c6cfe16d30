/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.LockScope;
import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Limits;
import io.totemic.client.wire.Transport.Answered;
import io.totemic.client.wire.Transport.Failed;
import io.totemic.client.wire.Transport.Response;
import io.totemic.map.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A queue of calls that go to the node in batches, one batch at a time, and so keep their order. A call is sent again
 * until its deadline, but a write only if it was certainly not made. Part of the loop.
 */
final class Lane {
    private static final int PENDING_MAX = 32_768;
    private static final long PENDING_BYTES_MAX = 16L * 1024 * 1024;
    private static final long BATCH_BYTES = 256 * 1024;

    /** What follows from not knowing whether a call was made. */
    enum Kind {
        /** It can be made twice. */
        REPEATABLE,
        /** It must be made at most once. */
        WRITE
    }

    /** An answer, and when its call was sent. */
    record Result(Answer answer, long sentNs) {}

    /** Makes a call just before it is sent. */
    interface Draft {
        Call toCall(Session session, long timeoutMs);
    }

    private static final class Pending {
        private final CompletableFuture<Result> result = new CompletableFuture<>();
        private final Kind kind;
        private final long bytes;
        private final Terms terms;
        private final Draft draft;
        private final LockScope scope;
        private Runnable cancelTimer;
        private boolean isInFlight;

        /** Why the last attempt was not done; null if there was none. */
        private Answer.NotDone obstacle;

        private Pending(
                final Kind kind, final long bytes, final Terms terms, final Draft draft, final LockScope scope) {
            this.scope = scope;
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

    Lane(final Loop loop, final Attachment attachment) {
        this.loop = loop;
        this.attachment = attachment;
    }

    /** Safe from any thread. The future completes on the loop, and fails only if the caller cancels it. */
    CompletableFuture<Result> add(final Kind kind, final long bytes, final Terms terms, final Draft draft) {
        final Pending call =
                new Pending(kind, bytes, terms, draft, kind == Kind.WRITE ? terms.scope() : LockScope.NONE);
        loop.run(() -> admit(call));
        return call.result;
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
                    () -> refuse(call, unanswered(call, "the node has not answered within the timeout")));
        } else if (attachment.session() == null) {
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

    private static Answer.NotDone unanswered(final Pending call, final String why) {
        return new Answer.NotDone(call.kind == Kind.WRITE ? Reason.UNKNOWN : Reason.NOT_READY, why);
    }

    /** Sends the next batch, if that is possible now. */
    void send() {
        final Session session = attachment.session();
        // Writes to a node that does not answer would only end as unknown.
        if (isBusy || !attachment.isServing()) {
            return;
        }
        final List<Pending> batch = takeBatch();
        if (batch.isEmpty()) {
            return;
        }
        final long sentNs = loop.nowNs();
        final List<Call> calls = new ArrayList<>(batch.size());
        long longestMs = 0;
        for (final Pending call : List.copyOf(batch)) {
            final long timeoutMs = Math.max(
                    1,
                    Math.min(
                            Limits.CALL_TIMEOUT_MAX.toMillis(),
                            TimeUnit.NANOSECONDS.toMillis(call.terms.deadlineNs() - sentNs)));
            final Call drafted = call.draft.toCall(session, timeoutMs);
            if (drafted.sinceVersion() > session.version) {
                // The node would refuse the whole batch.
                batch.remove(call);
                refuse(
                        call,
                        new Answer.NotDone(Reason.REFUSED, "the node is too old for this call: upgrade all nodes"));
                continue;
            }
            longestMs = Math.max(longestMs, timeoutMs);
            call.isInFlight = true;
            calls.add(drafted);
        }
        if (batch.isEmpty()) {
            loop.run(this::send);
            return;
        }
        isBusy = true;
        session.send(calls, Attachment.GRACE.plusMillis(longestMs), response -> onResponse(batch, response, sentNs));
    }

    private List<Pending> takeBatch() {
        final List<Pending> batch = new ArrayList<>();
        final List<Pending> cancelled = new ArrayList<>(0);
        final List<Pending> outlived = new ArrayList<>(0);
        long bytes = 0;
        for (final Pending call : queue) {
            if (call.result.isDone()) {
                cancelled.add(call);
                continue;
            }
            final LockScope.Standing locks = call.scope.standing();
            if (locks == LockScope.Standing.IN_DOUBT) { // The next heartbeat resumes this lane.
                break;
            }
            if (locks == LockScope.Standing.LOST) {
                outlived.add(call);
                continue;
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
            // A thread that did not wait for this write may have made the later one.
            final boolean isOvertaken = i < lastWrite && call.kind == Kind.WRITE && !call.terms.isBlocking();
            if (isWorthRepeating(answers.get(i))
                    && !isOvertaken
                    && closedBecause == null
                    && loop.nowNs() - call.terms.deadlineNs() < 0) {
                call.obstacle = (Answer.NotDone) answers.get(i);
                isRepeating = true;
            } else {
                remove(call);
                call.result.complete(new Result(answers.get(i), sentNs));
            }
        }
        if (answers.stream()
                .anyMatch(answer -> answer instanceof Answer.NotDone notDone && notDone.reason() == Reason.UNKNOWN)) {
            refuseLaterWrites();
        }
        if (isRepeating) {
            loop.after(Attachment.PAUSE, this::resume);
        } else {
            loop.run(this::resume);
        }
    }

    /** A write with an unknown outcome may still be made, and would then overwrite those that were queued behind it. */
    private void refuseLaterWrites() {
        final var why = new Answer.NotDone(
                Reason.NOT_READY, "it could have overtaken an earlier write whose outcome is unknown");
        queue.stream()
                .filter(call -> call.kind == Kind.WRITE && !call.terms.isBlocking())
                .toList()
                .forEach(call -> refuse(call, why));
    }

    private void resume() {
        isBusy = false;
        send();
    }

    private static Answer answerTo(final Pending call, final int index, final Response response) {
        if (response instanceof Failed failed) {
            return switch (failed.failure()) {
                case UNREACHABLE, BUSY -> new Answer.NotDone(Reason.NOT_READY, failed.explanation());
                case DENIED, MALFORMED -> new Answer.NotDone(Reason.REFUSED, failed.explanation());
                case UNKNOWN -> unanswered(call, failed.explanation());
            };
        }
        final Answer answer = ((Answered) response).answers().get(index);
        return answer instanceof Answer.SessionEnded
                ? new Answer.NotDone(Reason.NOT_READY, Attachment.SESSION_UNKNOWN)
                : answer;
    }

    private static boolean isWorthRepeating(final Answer answer) {
        return answer instanceof Answer.NotDone notDone
                && (notDone.reason() == Reason.NOT_READY || notDone.reason() == Reason.NOT_QUORATE);
    }

    private void refuse(final Pending call, final Answer.NotDone why) {
        remove(call);
        call.result.complete(new Result(why, loop.nowNs()));
    }

    private void remove(final Pending call) {
        if (queue.remove(call)) {
            pendingBytes -= call.bytes;
            call.cancelTimer.run();
        }
    }

    /** Refuses new calls. Completes when the pending ones are over, for which they have so much time. */
    CompletableFuture<Void> close(final String why, final Duration drain) {
        closedBecause = why;
        loop.after(drain, () -> abort(why));
        return CompletableFuture.allOf(queue.stream().map(call -> call.result).toArray(CompletableFuture<?>[]::new))
                .exceptionally(cancelled -> null);
    }

    /** Ends all calls now. */
    void abort(final String why) {
        closedBecause = why;
        List.copyOf(queue)
                .forEach(call -> refuse(
                        call, call.isInFlight ? unanswered(call, why) : new Answer.NotDone(Reason.REFUSED, why)));
    }
}

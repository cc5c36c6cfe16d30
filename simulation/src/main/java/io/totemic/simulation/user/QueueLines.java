/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.NewJob;
import java.util.List;
import java.util.function.Supplier;

/** What becomes of the jobs of a queue, for the timeline. */
final class QueueLines {

    private QueueLines() {}

    /** Returns the jobs that have died. */
    @SuppressWarnings("ReferenceEquality") // a phase that has not changed has the same set
    static List<StoredJob> add(final EntryLines lines, final QueueState before, final QueueState after) {
        switch (lines.entry().command()) {
            case QueueCommand.Put put -> addPut(lines, put.job());
            case QueueCommand.PutOverDead over -> addPut(lines, over.put().job());
            case QueueCommand.Cancel(String id) -> addCall(lines, "cancels", id);
            case QueueCommand.Retry(String id) -> addCall(lines, "retries", id);
            case QueueCommand.Settle settle -> addSettled(lines, settle);
            case null, default -> {}
        }
        final boolean hasOtherClaims =
                before.jobs().in(Phase.CLAIMED) != after.jobs().in(Phase.CLAIMED);
        if (hasOtherClaims) {
            addReturned(lines, before, after);
        }
        final List<StoredJob> died = died(before, after);
        for (final StoredJob job : died) {
            final String id = job.id();
            final String error = job.error();
            lines.add(null, () -> "job " + Words.id(id) + " is dead: " + error);
        }
        if (hasOtherClaims) {
            addHanded(lines, before, after);
        }
        return died;
    }

    private static void addPut(final EntryLines lines, final NewJob job) {
        final Supplier<String> value = Words.later(job.value());
        final String id = job.id();
        switch (lines.entry().result()) {
            case QueueResult.Added added ->
                lines.add(() ->
                        "puts job " + Words.id(id == null ? NewJob.OWN + added.place() : id) + " = " + value.get());
            case QueueResult.Taken _ ->
                lines.add(() -> "REFUSED: puts job " + Words.id(id) + " = " + value.get() + ", but that id is taken");
            case QueueResult.Full _ ->
                lines.add(() -> "REFUSED: puts a job " + value.get() + ", but the queue is full");
            case null, default -> {}
        }
    }

    private static void addCall(final EntryLines lines, final String verb, final String id) {
        final boolean isAccepted = lines.entry().result() instanceof QueueResult result && result.isAccepted();
        lines.add(() -> (isAccepted ? "" : "REFUSED: ") + verb + " job " + Words.id(id));
    }

    private static void addSettled(final EntryLines lines, final QueueCommand.Settle settle) {
        if (!(lines.entry().result() instanceof QueueResult.Accepted(List<Boolean> each))) {
            return;
        }
        for (int i = 0; i < each.size(); i++) {
            final QueueCommand.Settlement settlement = settle.settlements().get(i);
            final boolean isAccepted = each.get(i);
            lines.add(() -> (isAccepted ? "" : "REFUSED, as it no longer has the job: ") + "reports job "
                    + Words.id(settlement.claim().id())
                    + wordFor(settlement.how().ending()));
        }
    }

    private static String wordFor(final Ending ending) {
        return switch (ending) {
            case DONE -> " as done";
            case FAILED -> " as failed";
            case REJECTED -> " as failed for good";
            case RETURNED -> " as not begun";
        };
    }

    private static void addReturned(final EntryLines lines, final QueueState before, final QueueState after) {
        for (final StoredJob held : before.jobs().in(Phase.CLAIMED)) {
            final StoredJob now = after.jobs().byId().get(held.id());
            // A repeated job that is done has begun its count anew.
            if (now != null && !isSameClaim(held, now) && !now.phase().isDead() && now.attempts() > 0) {
                final String id = now.id();
                final String error = now.error();
                lines.add(
                        null,
                        () -> "job " + Words.id(id) + " is back in the queue" + (error.isEmpty() ? "" : ": " + error));
            }
        }
    }

    private static void addHanded(final EntryLines lines, final QueueState before, final QueueState after) {
        for (final StoredJob job : after.jobs().in(Phase.CLAIMED)) {
            if (!isSameClaim(job, before.jobs().byId().get(job.id()))) {
                final String id = job.id();
                final int attempt = job.attempts();
                final Supplier<String> value = Words.later(job.value());
                lines.add(
                        job.holder().consumer().replica(),
                        () -> "is handed job " + Words.id(id) + " = " + value.get() + ", attempt " + attempt);
            }
        }
    }

    private static boolean isSameClaim(final StoredJob claimed, final StoredJob other) {
        return other != null
                && other.holder() != null
                && other.holder().token().equals(claimed.holder().token());
    }

    private static List<StoredJob> died(final QueueState before, final QueueState after) {
        if (after.jobs().deadBytes() == before.jobs().deadBytes()
                && after.jobs().deadCount() == before.jobs().deadCount()) {
            return List.of();
        }
        return after.jobs()
                .deadFrom("")
                .filter(job -> {
                    final StoredJob old = before.jobs().byId().get(job.id());
                    // The dead run of a repeated job replaces the one before it.
                    return old == null || !old.phase().isDead() || old.dueMs() != job.dueMs();
                })
                .toList();
    }
}

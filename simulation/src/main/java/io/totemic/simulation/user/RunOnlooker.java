/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Onlooker;
import io.totemic.queue.Failures;
import io.totemic.replicated.Place;
import io.totemic.simulation.seams.Seams;
import io.totemic.topic.TopicEvent;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Hears what happens between Totemic and the user's code in one run, and makes findings and lines of it. */
@InternalApi
public final class RunOnlooker extends Onlooker {

    /** Runs may be parallel, each on its own threads. */
    private static final Map<Seams, Onlooker> OF_RUNS = new ConcurrentHashMap<>();

    static {
        Onlooker.findBy(() -> {
            final Seams seams = Seams.current();
            return seams == null ? NONE : OF_RUNS.getOrDefault(seams, NONE);
        });
    }

    final DeadJobs jobs;

    private final UserCode code;
    private final Seams seams;
    private final LockCycles cycles;
    private final IdentityHashMap<Object, Integer> subscribers = new IdentityHashMap<>();

    /** Listens until {@link #close}. */
    public RunOnlooker(final UserCode code) {
        this.code = code;
        jobs = new DeadJobs(code.findings(), code.log());
        cycles = new LockCycles(code.findings(), code.log()::nowNs);
        seams = code.within(null, false, Seams::current);
        OF_RUNS.put(seams, this);
    }

    private Context context() {
        return code.strands.current().context;
    }

    private void log(final Supplier<String> text) {
        code.log().add(context().owner(), RunLog.Kind.DATA, text);
    }

    @Override
    public void onCallbackFailed(final String logged, final Throwable thrown) {
        final Throwable cause = Excuses.unwrapped(thrown);
        final Findings findings = code.findings();
        log(() -> "a callback throws " + Failures.describe(cause) + ". " + logged);
        if (!findings.isTolerated(cause) && !findings.excuses.explain(context(), cause)) {
            findings.add(
                    "a callback on " + context().name() + " failed: " + Failures.describe(cause)
                            + "\nTotemic would only log: " + logged + Findings.howToTolerate(cause),
                    cause);
        }
    }

    @Override
    public Write onWrite(final String state) {
        final Strand caller = code.strands.current();
        final Context context = caller.context;
        return code.exceptions.onWrite(
                caller,
                state,
                failure -> code.log()
                        .add(
                                context.owner(),
                                RunLog.Kind.DATA,
                                () -> state + ": a write fails with " + Failures.describe(failure)));
    }

    @Override
    public void onLapsedWrite(final String explanation) {
        code.findings().excuses.onRefused(explanation, true);
        log(() -> "may not write: " + explanation);
    }

    @Override
    public void onUnsendableWrite(final String explanation) {
        code.findings().excuses.onRefused(explanation, false);
    }

    @Override
    public void onClosing() {
        code.findings().excuses.onClosing();
    }

    @Override
    public void onAttempt(final String queue, final String job, final int attempt) {
        log(() -> "queue " + queue + ": calls the handler of job " + Words.id(job) + ", attempt " + attempt);
    }

    @Override
    public void onAttemptOver(final String queue, final String job, final int attempt, final Throwable failure) {
        final Throwable cause = Excuses.unwrapped(failure);
        log(() -> "queue " + queue + ": the handler of job " + Words.id(job)
                + (cause == null ? " returns" : " fails with " + Failures.describe(cause)));
        jobs.onAttemptOver(context(), queue, job, cause);
    }

    @Override
    public void onEvent(final String topic, final Object subscriber, final Object event) {
        logEvent(topic, subscriber, " gets ", event);
    }

    @Override
    public void onEventHandled(final String topic, final Object subscriber, final Object event) {
        logEvent(topic, subscriber, " has handled ", event);
    }

    private void logEvent(final String topic, final Object subscriber, final String verb, final Object event) {
        final int number = subscribers.computeIfAbsent(subscriber, _ -> subscribers.size() + 1);
        if (event instanceof TopicEvent.Published<?> published) {
            // The line must not keep the value.
            final Place place = published.place();
            final String key = published.key();
            log(() ->
                    "topic " + topic + ": subscriber " + number + verb + "event " + place + ", key " + Words.text(key));
        } else if (event instanceof TopicEvent.Missed<?> gap) {
            log(() -> "topic " + topic + ": subscriber " + number + verb + "a gap between " + gap.after() + " and "
                    + gap.before());
        }
    }

    @Override
    public void onTerm(final String title, final Object token, final CompletionStage<Void> over) {
        final Owner owner = context().owner();
        log(() -> title + ": begins its term, token " + token);
        final var _ = over.thenRun(() -> code.log()
                .add(owner, RunLog.Kind.DATA, () -> title + ": learns that its term is over, token " + token));
    }

    @Override
    public void onLockWait(final Side wanted, final boolean isInterruptible, final List<Entered> entered) {
        cycles.onWait(code.strands.current(), wanted, isInterruptible, entered);
    }

    @Override
    public void onLockWaitOver() {
        cycles.onWaitOver(code.strands.current());
    }

    /** The last checks, when the test method has returned. */
    public void finish() {
        final var _ = code.within(null, false, () -> {
            cycles.finish();
            jobs.finish();
            return null;
        });
    }

    /** Stops listening. */
    public void close() {
        OF_RUNS.remove(seams);
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Halts the run just after a chosen call or step of the user's code, so that a fault falls before the next one. */
@InternalApi
public final class Aim {

    /** Learns what the code of the processes does. */
    public interface Observer {
        /** Asked at each return from any method of Totemic, since finding its caller is dear. */
        boolean wantsCall();

        void passed(Owner process, Site site);
    }

    /** Is asked whenever a step of the process begins, and whenever one of its calls returns. */
    public interface Plan {
        Verdict at(Site site);
    }

    /** Code that holds a monitor, or must not block, cannot be held. It goes on. */
    public enum Verdict {
        GO_ON,
        /** The code that has made this call stays there until the run halts. */
        HOLD,
        /** The run halts when this step has ended or waits. */
        HALT,
        HOLD_AND_HALT,
        /** The run halts only if the code can be held. */
        HALT_IF_HELD
    }

    /** The numbers in the names of actors and threads depend on how many came before them. */
    private static final Pattern NUMBERS = Pattern.compile("-?\\d+|(?<=\\$)[\\w+~]+");

    private static final int NAMES_MAX = 1_000;

    private final Strands strands;
    private final RunLog log;
    private final Map<String, Site> stepsByName = new HashMap<>();
    private final List<Strand> held = new ArrayList<>();
    private Observer observer;
    private Owner aimedAt;
    private Plan plan;
    private boolean hasHit;

    /** The step that is running, or ran last, and the last call in it; null if it has begun unseen. */
    private Site last;

    Aim(final Strands strands, final RunLog log) {
        this.strands = strands;
        this.log = log;
    }

    /** From now on, this observer is told of calls and steps; null ends that. */
    public void observe(final Observer newObserver) {
        observer = newObserver;
        last = null;
    }

    /** Lets {@code run} run the cluster until the plan halts it. Code that is held goes on when the cluster does. */
    public void runTo(final Owner process, final Plan newPlan, final Runnable run) {
        aimedAt = process;
        plan = newPlan;
        last = null;
        try {
            run.run();
            if (hasHit && last != null) {
                log.add(process, RunLog.Kind.HOLDER, describeEndOf(last));
            }
            held.forEach(strands::unpark);
        } finally {
            held.clear();
            aimedAt = null;
            hasHit = false;
        }
    }

    private static String describeEndOf(final Site site) {
        return (site.step().startsWith("actor ") ? "has just handled a message in " : "has just taken a step of ")
                + site.step()
                + (site.isCall() ? ", up to or beyond " + site.call() : "");
    }

    boolean hasHit() {
        return hasHit;
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private boolean isAimedAt(final Context context) {
        return aimedAt != null && aimedAt == context.owner();
    }

    /** A method of Totemic returns. */
    void onReturn() {
        if (last == null) {
            return;
        }
        final Context context = strands.current().context;
        if (!context.isUser() || context.owner() == null) {
            return;
        }
        final boolean isAwaited = isAimedAt(context);
        if (!(isAwaited || (observer != null && observer.wantsCall())) || !Frames.isReturningToUser()) {
            return;
        }
        last = new Site(last.step(), Frames.lastCall());
        pass(context, last);
    }

    /** A step of the user's code begins: a message of an actor or stream, a task, or the turn of a thread. */
    void onStep(final Context context, final String name) {
        if (context.owner() == null || (observer == null && !isAimedAt(context))) {
            last = null;
            return;
        }
        if (stepsByName.size() == NAMES_MAX) {
            stepsByName.clear();
        }
        last = stepsByName.computeIfAbsent(
                name, whole -> new Site(NUMBERS.matcher(whole).replaceAll(""), ""));
        pass(context, last);
    }

    private void pass(final Context context, final Site site) {
        if (observer != null) {
            observer.passed(context.owner(), site);
        }
        final Verdict verdict = isAimedAt(context) ? plan.at(site) : Verdict.GO_ON;
        hasHit |= verdict == Verdict.HALT || verdict == Verdict.HOLD_AND_HALT;
        if (verdict != Verdict.GO_ON && verdict != Verdict.HALT && strands.canWait() && Waits.mayHandBack()) {
            hold(site, verdict == Verdict.HALT_IF_HELD);
        }
    }

    private void hold(final Site site, final boolean halts) {
        log.add(aimedAt, RunLog.Kind.HOLDER, "has just returned from " + site.call() + (halts ? "" : ", and stalls"));
        last = null;
        hasHit |= halts;
        final Strand self = strands.current();
        held.add(self);
        while (held.contains(self)) {
            strands.await(null, Long.MAX_VALUE, false);
        }
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Pulse;
import io.totemic.quorum.silence.core.FailureDetector;
import io.totemic.quorum.silence.core.SilenceEffect;
import java.util.Optional;

/**
 * Sends questions and answers them. Pulses serve two ends: for the {@link Lease} they carry promises, and for the
 * {@link FailureDetector} they are signs of life that carry suspicions. This class decides only when pulses are sent,
 * and gives each of the two its part.
 *
 * <p>Each input is followed by {@link #onTime}. Not thread-safe.
 */
public final class Pulses {

    /** Sends a pulse to each of some nodes. */
    public record Send(NodeSet targets, Pulse pulse) {}

    private static final long WATCH_INTERVAL_MAX_NS = 100_000_000L;

    /** After a change of its timers a node sends so many questions, from which the members learn the new ones. */
    private static final int QUESTIONS_AFTER_CHANGE = 3;

    private final long life;
    private final Lease lease;
    private final FailureDetector detector;
    private long announcedNoticeNs;
    private int questionsOwed;
    private boolean isAsking;
    private long askNs;
    private boolean hasJustResumed;
    private NodeSet toldSilent = NodeSet.EMPTY;

    /** The silence and the primary ring that the last questions were about. */
    private long askedSilenceNs;

    private Optional<RingId> askedRing = Optional.empty();

    /** For the process with the epoch {@code life}. */
    public Pulses(final long life, final Lease lease, final FailureDetector detector) {
        this.life = life;
        this.lease = lease;
        this.detector = detector;
        announcedNoticeNs = lease.settings().noticeNs();
    }

    /** A pulse has arrived. */
    public void onPulse(final Pulse pulse, final long nowNs, final Effects<Send> out) {
        noteOwnPause(nowNs);
        pulse.endedLives().forEach(ended -> lease.onEnded(ended, true));
        if (pulse.body() instanceof Pulse.Question question) {
            detector.onPulse(pulse, lease.isWatching(), nowNs);
            final boolean mayPromise =
                    !isAsking || !detector.isAboutToBeExcluded(pulse.sender(), lease.isWatching(), nowNs);
            send(NodeSet.of(pulse.sender()), lease.answer(pulse, question, mayPromise, nowNs), nowNs, out);
        } else if (pulse.body() instanceof Pulse.Echo echo && echo.life() == life) {
            detector.onPulse(pulse, lease.isWatching(), nowNs);
            if (hasJustResumed && echo.termNs() == 0 && lease.isOfMember(pulse)) {
                // The question has overtaken the answers that the member was missing.
                hasJustResumed = false;
                askNs = nowNs;
            }
            lease.onEcho(pulse, echo, nowNs);
        }
    }

    /** A process has ended or left. */
    public void onEnded(final long ended) {
        lease.onEnded(ended, false);
        detector.onEnded(ended);
    }

    /** Sends the questions that are due, and lets the detector judge. Returns when to call this again. */
    public long onTime(final long nowNs, final Effects<Send> out, final Effects<SilenceEffect> verdicts) {
        noteChanges(nowNs);
        noteOwnPause(nowNs);
        detector.refresh(lease.termNs());
        final long neededNs = lease.echoesNeededNs(nowNs);
        final boolean mustAsk = nowNs >= neededNs || (questionsOwed > 0 && lease.hasRing());
        if (mustAsk && !isAsking) {
            detector.onAskingBegins(nowNs);
            askNs = nowNs;
        }
        isAsking = mustAsk;
        if (isAsking) {
            ask(nowNs, out);
        }
        if (lease.isWatching() && lease.primary().isPresent()) {
            detector.judge(
                    lease.primary().get().rule(), nowNs < lease.untilNs(), lease.isAboutToBePrimary(), nowNs, verdicts);
        } else {
            detector.abstain(verdicts);
        }
        return isAsking ? detector.nextSilenceNs(nowNs, askNs) : neededNs;
    }

    private void noteChanges(final long nowNs) {
        if (lease.settings().noticeNs() != announcedNoticeNs) {
            announcedNoticeNs = lease.settings().noticeNs();
            questionsOwed = QUESTIONS_AFTER_CHANGE;
        }
        final long silenceNs = lease.isWatching() ? lease.termNs() : 0;
        // Answers that were missing under another term do not count.
        isAsking &= silenceNs == askedSilenceNs;
        askedSilenceNs = silenceNs;
        final Optional<RingId> ring = lease.primary().map(PrimaryRing::ringId);
        if (ring.isPresent() && !ring.equals(askedRing) && lease.isWatching()) {
            askNs = Math.min(askNs, nowNs);
        }
        askedRing = ring;
    }

    private void ask(final long nowNs, final Effects<Send> out) {
        final NodeSet silent = detector.suspects(nowNs).silent();
        if (nowNs >= askNs || !silent.isSubsetOf(toldSilent)) {
            askNs = nowNs + intervalNs();
            toldSilent = silent;
            questionsOwed = Math.max(0, questionsOwed - 1);
            send(
                    lease.isWatching() ? detector.known() : detector.known().and(lease.members()),
                    lease.question(),
                    nowNs,
                    out);
        }
    }

    private void send(final NodeSet targets, final Pulse.Body body, final long nowNs, final Effects<Send> out) {
        final Pulse.Suspects suspects = isAsking ? detector.suspects(nowNs) : Pulse.Suspects.NONE;
        out.add(new Send(targets, new Pulse(lease.settings().self(), life, nowNs, body, suspects, lease.endedLives())));
    }

    private void noteOwnPause(final long nowNs) {
        if (isAsking && nowNs - askNs > intervalNs() / 2) {
            detector.onOwnPause(nowNs - askNs, nowNs);
            hasJustResumed = true;
            askNs = nowNs;
        }
    }

    private long intervalNs() {
        final long intervalNs = lease.termNs() / FailureDetector.PULSES_IN_TERM;
        return lease.isWatching() ? Math.min(intervalNs, WATCH_INTERVAL_MAX_NS) : intervalNs;
    }
}

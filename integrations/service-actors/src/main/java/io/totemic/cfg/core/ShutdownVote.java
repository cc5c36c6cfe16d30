/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cfg.core;

import io.totemic.protocol.Effects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The vote on a request to shut the node down. All clients that want to be asked are asked, and one that is against it
 * prevents it. A client that goes away during the vote counts as being for it, one that does not answer in time as
 * being against it.
 *
 * <p>Not thread-safe; called only by the cfg actor. Source: corosync_cfg_try_shutdown(3).
 */
public final class ShutdownVote {

    private enum Opinion {
        NONE,
        FOR,
        AGAINST
    }

    private final TreeSet<Long> voters = new TreeSet<>();

    /** Opinions of the clients that were asked; empty if there is no vote. */
    private final TreeMap<Long, Opinion> opinions = new TreeMap<>();

    private long requester;

    /** Null if there is no vote. */
    private ShutdownKind kind;

    /** Whether a vote is in progress. */
    public boolean isOpen() {
        return kind != null;
    }

    /** A client wants to be asked. */
    public void onVoter(final long voter, final Effects<ShutdownEffect> out) {
        if (voters.add(voter) && isOpen() && voter != requester) {
            opinions.put(voter, Opinion.NONE);
            out.add(new ShutdownEffect.Ask(voter, kind, false));
        }
    }

    /** A client no longer wants to be asked, or has gone. */
    public void onGone(final long voter, final Effects<ShutdownEffect> out) {
        voters.remove(voter);
        if (isOpen() && voter == requester) {
            close();
        } else if (opinions.replace(voter, Opinion.FOR) != null) {
            count(out);
        }
    }

    /** A client requests the shutdown of the node. */
    public void onRequest(final long from, final ShutdownKind wanted, final Effects<ShutdownEffect> out) {
        if (wanted == ShutdownKind.IMMEDIATE) {
            shutDown(from, out);
        } else if (isOpen()) {
            out.add(new ShutdownEffect.Answer(from, ShutdownAnswer.ASKED_BEFORE));
        } else {
            requester = from;
            kind = wanted;
            voters.stream().filter(voter -> voter != from).forEach(voter -> {
                opinions.put(voter, Opinion.NONE);
                out.add(new ShutdownEffect.Ask(voter, wanted, false));
            });
            count(out);
        }
    }

    /** A voter gives its opinion; returns false if it was not asked. */
    public boolean onOpinion(final long voter, final boolean isFor, final Effects<ShutdownEffect> out) {
        if (opinions.replace(voter, isFor ? Opinion.FOR : Opinion.AGAINST) == null) {
            return false;
        }
        count(out);
        return true;
    }

    /** The time to answer is over. */
    public void onTimeout(final Effects<ShutdownEffect> out) {
        if (isOpen()) {
            opinions.replaceAll((voter, opinion) -> opinion == Opinion.NONE ? Opinion.AGAINST : opinion);
            voters.forEach(voter -> out.add(new ShutdownEffect.Ask(voter, kind, true)));
            count(out);
        }
    }

    private void count(final Effects<ShutdownEffect> out) {
        if (opinions.containsValue(Opinion.NONE)) {
            return;
        }
        final boolean isRefused = kind == ShutdownKind.REQUEST && opinions.containsValue(Opinion.AGAINST);
        final long asker = requester;
        close();
        if (isRefused) {
            out.add(new ShutdownEffect.Answer(asker, ShutdownAnswer.REFUSED));
        } else {
            shutDown(asker, out);
        }
    }

    private static void shutDown(final long asker, final Effects<ShutdownEffect> out) {
        out.add(new ShutdownEffect.Answer(asker, ShutdownAnswer.SHUTTING_DOWN));
        out.add(new ShutdownEffect.ShutDown());
    }

    private void close() {
        kind = null;
        opinions.clear();
    }
}

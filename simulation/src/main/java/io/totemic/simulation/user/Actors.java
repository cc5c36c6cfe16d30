/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.dispatch.Mailbox;

/** Which process each actor belongs to: the one that has created it. */
final class Actors {

    /** {@code name} is the same in each run. */
    record Actor(Context context, String name) {}

    private static final Pattern MATERIALIZER = Pattern.compile("(?<=StreamSupervisor)-\\d+");
    private static final Actor UNKNOWN = new Actor(Context.SIMULATOR, "an actor that has stopped");

    /** Mailboxes are equal only to themselves. */
    private final Map<Mailbox, Actor> byMailbox = new LinkedHashMap<>();

    /** Actors that a guardian or a materializer has yet to start. */
    private final IdentityHashMap<Object, Context> starting = new IdentityHashMap<>();

    void onCreated(final Object actor, final Context creator) {
        // All nodes of a system share its extensions, whichever node needs one first.
        starting.put(actor, Frames.isCalledByExtension() ? new Context(null, creator.isUser()) : creator);
    }

    /** An actor has work; {@code home} is the process of its system, or null if nodes share that. */
    void onScheduled(final Mailbox mailbox, final Context current, final Owner home, final boolean mayBlock) {
        if (!byMailbox.containsKey(mailbox) && mailbox.actor() != null) {
            final ActorCell cell = mailbox.actor();
            // Pekko's guardians were there before the run.
            final Context sender = cell.actor() == null ? current : Context.SIMULATOR;
            final Context creator = starting.containsKey(cell.self()) ? starting.remove(cell.self()) : sender;
            // Pekko numbers the materializers of the whole JVM.
            final String path = MATERIALIZER
                    .matcher(cell.self().path().toStringWithoutAddress())
                    .replaceAll("");
            final Context context = new Context(home == null ? creator.owner() : home, creator.isUser() || mayBlock);
            byMailbox.put(mailbox, new Actor(context, "actor " + path));
        }
    }

    Actor of(final Mailbox mailbox) {
        return byMailbox.getOrDefault(mailbox, UNKNOWN);
    }

    void afterTurn(final Mailbox mailbox) {
        if (mailbox.isClosed()) {
            byMailbox.remove(mailbox);
        }
    }

    /** The actors of a crashed process never run again, not even to stop, but their watchers must hear of that. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    void onCrash(final Owner owner) {
        for (final Mailbox mailbox : List.copyOf(byMailbox.keySet())) {
            if (byMailbox.get(mailbox).context.owner() == owner && mailbox.actor() != null) {
                mailbox.actor().tellWatchersWeDied();
            }
        }
    }
}

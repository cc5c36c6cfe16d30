/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.map.Reason;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a client remembers of its maps, queues and topics beyond the life of a handle, so that it creates no empty state
 * where the application expects its data. Safe from any thread.
 *
 * <p>Source: {@code docs/decisions/0174-no-empty-state-in-place-of-data.md}.
 */
final class KnownStates {

    /** Far more than the keepers hold, so only a client that uses ever new names forgets any. */
    private static final int REMEMBERED_MAX = 4_096;

    private static final int NEVER = -1;

    /** Unlike that of a node's refusal, this code ends no subscription, because a restore may still follow. */
    private static final String LACKING = "NOT_IN_THIS_CLUSTER";

    private static final class Note {
        /** The value of {@link Clusters#changes} when the state has last answered. */
        private int existedIn = NEVER;

        /** The name without the prefix; null unless the application has written it so. */
        private String bareName;

        /** Whether the name with the prefix is known to be the one that is meant. */
        private boolean isNameRight;
    }

    private final Clusters clusters;
    private final Map<StateName, Note> notes = new LinkedHashMap<>();

    KnownStates(final Clusters clusters) {
        this.clusters = clusters;
    }

    /** Makes the note the youngest. */
    private Note noteOf(final StateName state) {
        final Note note = Optional.ofNullable(notes.remove(state)).orElseGet(Note::new);
        notes.put(state, note);
        if (notes.size() > REMEMBERED_MAX) {
            notes.remove(notes.keySet().iterator().next());
        }
        return note;
    }

    /** The application has asked for the state by this name. */
    synchronized void onNamed(final StateName state, final String given) {
        if (state.name().length() > given.length()) {
            noteOf(state).bareName = given;
        } else {
            onNameRight(state);
        }
    }

    synchronized void onNameRight(final StateName state) {
        noteOf(state).isNameRight = true;
    }

    synchronized void onExists(final StateName state) {
        final Note note = noteOf(state);
        note.existedIn = clusters.changes();
        note.isNameRight = true;
    }

    /** The application has destroyed the state, so it expects an empty one. */
    synchronized void onDestroyed(final StateName state) {
        noteOf(state).existedIn = NEVER;
    }

    /** Whether the state has answered in a former cluster, and not yet in the present one. */
    synchronized boolean isOfFormerCluster(final StateName state) {
        final Note note = notes.get(state);
        return note != null && note.existedIn != NEVER && note.existedIn != clusters.changes();
    }

    /** What a node must agree to before it is asked to create this state. */
    synchronized Optional<SessionCall.CheckName> checkOf(final StateName state) {
        return Optional.ofNullable(notes.get(state))
                .filter(note -> !note.isNameRight && note.bareName != null)
                .map(note -> new SessionCall.CheckName(state, note.bareName));
    }

    /** The answer for the application. A node cannot know that a state which it lacks was in a former cluster. */
    Answer explain(final Call call, final Answer answer) {
        if (!(answer instanceof Answer.NotDone refusal
                && Refusal.NO_SUCH_STATE.name().equals(refusal.code())
                && call instanceof Call.Named named
                && isOfFormerCluster(named.state()))) {
            return answer;
        }
        if (call instanceof MapCall.Destroy
                || call instanceof QueueCall.DestroyQueue
                || call instanceof TopicCall.DestroyTopic) {
            return new Answer.Done();
        }
        return new Answer.NotDone(
                Reason.REFUSED,
                LACKING,
                "this client has used " + named.state() + ", but its servers have become another cluster, which lacks"
                        + " it. It is not created again, because it would be empty. Restore a backup that has it. To"
                        + " begin empty, restart the application");
    }
}

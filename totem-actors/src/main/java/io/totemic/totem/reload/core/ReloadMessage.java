/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

/** Ordered messages of nodes about reloads. */
sealed interface ReloadMessage {

    /** The last reload that the sender took part in, or made up for. Contributed to the synchronisation of a ring. */
    record Last(ReloadId reload) implements ReloadMessage {}

    /**
     * All members are to read their files.
     *
     * @param ticket identifies the request on its sender
     * @param proposal what they are to change to instead of their files; empty for the files
     */
    record Request(int ticket, String proposal) implements ReloadMessage {}

    /**
     * The sender has read its file.
     *
     * @param refusal why it cannot change to it; empty if it can
     * @param shared settings that must be equal on all nodes; empty in a refusal
     */
    record Report(ReloadId reload, String refusal, String shared) implements ReloadMessage {}

    /** Members have not reported in time: nobody is to change anything. */
    record Cancel(ReloadId reload) implements ReloadMessage {}
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post.core;

import io.totemic.protocol.group.GroupMember;
import java.util.SortedMap;

/** What the members of a post send to its group. A term has a number that is unique for the member that holds it. */
public sealed interface Frame {

    /** What has become of a letter. */
    enum Outcome {
        /** It was handled. The payload is the answer, if one was wanted. */
        DONE,
        /** It was not handled, but may be if it is sent again. The payload says why, as it does below. */
        NOT_HANDLED,
        /** Its receiver cannot read it. */
        REFUSED,
        /** It may have been handled. */
        UNKNOWN
    }

    /** The sender holds this office, and takes letters for it. */
    record Serving(long term, String office) implements Frame {}

    /**
     * The term takes no more letters, and answers none.
     *
     * @param taken for each member, the number of the last letter that the term has taken from it
     */
    record Closed(long term, SortedMap<GroupMember, Long> taken) implements Frame {}

    /** A message for one term. The key names the recipient within the office. Each member numbers its own letters. */
    record Letter(GroupMember to, long term, long number, boolean wantsAnswer, String key, byte[] payload)
            implements Frame {}

    record Answer(GroupMember to, long number, Outcome outcome, byte[] payload) implements Frame {}
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.stream;

import io.totemic.protocol.group.GroupMember;

/** A member took nothing for too long, while others waited for it, and was evicted from its group. */
public final class MemberEvictedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** With the group and the evicted member. */
    public MemberEvictedException(final String group, final GroupMember member) {
        super("member " + member + " took nothing for too long and was evicted from group " + group);
    }
}

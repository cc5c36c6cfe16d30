/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;

/**
 * What must be under a key so that a change is made.
 *
 * @param version only for {@link Kind#VERSION} and {@link Kind#OWN_VERSION}, otherwise null
 */
public record Condition(Kind kind, Place version) {

    /** Holds always. */
    public static final Condition ANY = new Condition(Kind.ANY, null);

    /** There is no entry. */
    public static final Condition ABSENT = new Condition(Kind.ABSENT, null);

    /** There is an entry. */
    public static final Condition PRESENT = new Condition(Kind.PRESENT, null);

    /** Kinds of conditions. */
    public enum Kind {
        ANY,
        ABSENT,
        PRESENT,
        VERSION,
        /** Like {@link #VERSION}, and the entry ends with the replica that writes.  */
        OWN_VERSION
    }

    /** There is an entry, and it has this version. */
    public static Condition version(final Place version) {
        return new Condition(Kind.VERSION, version);
    }

    /** Whether the condition holds only for an entry that exists. */
    public boolean needsEntry() {
        return kind != Kind.ANY && kind != Kind.ABSENT;
    }

    /** Whether the condition holds for this entry, which is null if there is none. */
    public boolean holdsFor(final Stored stored, final GroupMember writer) {
        return switch (kind) {
            case ANY -> true;
            case ABSENT -> stored == null;
            case PRESENT -> stored != null;
            case VERSION -> stored != null && stored.version().equals(version);
            case OWN_VERSION -> stored != null && stored.version().equals(version) && writer.equals(stored.owner());
        };
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import java.util.Arrays;
import java.util.Locale;

/** Which actor, thread or task has run when, so that two runs of one seed can be compared. */
@InternalApi
public final class StepLog {

    private static final int STEPS_MAX = 1 << 21;
    private static final int FIRST_CAPACITY = 1 << 10;

    private long[] timesNs = new long[FIRST_CAPACITY];
    private String[] owners = new String[FIRST_CAPACITY];
    private String[] names = new String[FIRST_CAPACITY];
    private boolean[] areUsers = new boolean[FIRST_CAPACITY];
    private int size;

    StepLog() {}

    void add(final long atNs, final Context context, final String name) {
        if (size == STEPS_MAX) {
            return;
        }
        if (size == timesNs.length) {
            timesNs = Arrays.copyOf(timesNs, 2 * size);
            owners = Arrays.copyOf(owners, 2 * size);
            names = Arrays.copyOf(names, 2 * size);
            areUsers = Arrays.copyOf(areUsers, 2 * size);
        }
        timesNs[size] = atNs;
        owners[size] = context.name();
        names[size] = name;
        areUsers[size++] = context.isUser();
    }

    /** Names the first step that differs in the second run, and the last step of the user's code before it. */
    public String firstDifferenceTo(final StepLog second) {
        int at = 0;
        while (at < size
                && at < second.size
                && timesNs[at] == second.timesNs[at]
                && owners[at].equals(second.owners[at])
                && names[at].equals(second.names[at])) {
            at++;
        }
        if (at == size && at == second.size) {
            return "Both runs had the same steps, but their messages differed.";
        }
        int ofUser = at - 1;
        while (ofUser >= 0 && !areUsers[ofUser]) {
            ofUser--;
        }
        return "The first step that differs:\n  in the first run:  " + describe(at) + "\n  in the second run: "
                + second.describe(at)
                + (ofUser < 0 ? "" : "\nYour code had last run " + describe(ofUser) + ".");
    }

    private String describe(final int at) {
        return at == size
                ? "none, since the run was over"
                : String.format(Locale.ROOT, "at %.6f s, %s on %s", timesNs[at] / 1e9, names[at], owners[at]);
    }
}

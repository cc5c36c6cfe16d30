/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import io.totemic.journal.JournalPage;
import io.totemic.journal.NodeJournal;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;

/**
 * The events of a journal as server-sent events, for one listener. Their ids contain the journal, so a listener that
 * returns after the node has started again receives all events of the new journal.
 */
public final class JournalEvents implements Supplier<List<ByteString>> {

    private static final String ID = "[0-9]{1,18}(-[0-9]{1,18})?";

    private final NodeJournal journal;
    private final Function<JournalPage.Entry, String> json;
    private long after;

    /**
     * The events that follow {@code lastId}.
     *
     * @param lastId id or number of an event; empty for all
     * @param json converts an event to JSON in one line
     */
    public JournalEvents(
            final NodeJournal journal, final Function<JournalPage.Entry, String> json, final String lastId) {
        this.journal = journal;
        this.json = json;
        after = numberOf(lastId, journal.page());
    }

    /** Whether this is the id or number of an event, or empty. */
    public static boolean isId(final String text) {
        return text.isEmpty() || text.matches(ID);
    }

    private static long numberOf(final String id, final JournalPage page) {
        final int dash = id.indexOf('-');
        if (id.isEmpty() || (dash >= 0 && Long.parseLong(id.substring(0, dash)) != page.startedAtMs())) {
            return 0;
        }
        return Math.min(page.last(), Long.parseLong(id.substring(dash + 1)));
    }

    @Override
    public List<ByteString> get() {
        final JournalPage page = journal.page();
        if (page.last() == after) {
            return List.of();
        }
        final List<JournalPage.Entry> entries = page.after(after);

        final long missed = page.last() - after - entries.size();
        final int first = missed > 0 ? 1 : 0;
        after = page.last();
        // Each event is written when it is sent: a listener that does not read must not hold a copy of the journal.
        return new AbstractList<>() {
            @Override
            public ByteString get(final int index) {
                if (index < first) {
                    return ServerSentEvent.of("missed", "{\"missed\":" + missed + "}");
                }
                final JournalPage.Entry entry = entries.get(index - first);
                return ServerSentEvent.of("change", page.startedAtMs() + "-" + entry.number(), json.apply(entry));
            }

            @Override
            public int size() {
                return first + entries.size();
            }
        };
    }
}

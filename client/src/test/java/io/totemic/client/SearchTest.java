/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.map.Reason;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A search through one address, behind which no node has quorum. */
final class SearchTest {

    private final PlayedNode node = new PlayedNode(Call.VERSION);
    private final List<Search.Found> found = new ArrayList<>();

    private Search search() {
        node.answers = call -> new Answer.NotDone(Reason.NOT_QUORATE, "the node has no quorum");
        final Loop loop = new Loop(node);
        final Attachment.Listener deaf = (Attachment.Listener) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Attachment.Listener.class},
                (self, method, values) -> null);
        final Attachment attachment = new Attachment(loop, new SessionWish("a", Duration.ofSeconds(10)), deaf);
        final var opened = new Answer.SessionOpened("s", 1, 10_000, Call.VERSION, true, null);
        final Session session = new Session(loop, 0, (calls, onResponse) -> () -> {}, opened, Optional::empty);
        return Search.forAnyNode(loop, attachment, session, found::add);
    }

    @Test
    void shouldMakeOneNewLineInEachRoundAfterTheFirst() {
        final Search search = search();
        node.runFor(Duration.ofMillis(1_400));
        assertThat(node.received(SessionCall.CheckStates.class)).hasSize(9);
        assertThat(node.lines).isEqualTo(3 + 1 + 1);

        node.answers = call -> new Answer.Checked(2, List.of(), List.of(), null);
        node.runFor(Duration.ofMillis(300));
        search.stop();

        assertThat(found).hasSize(1);
        assertThat(node.lines).isEqualTo(5);
        assertThat(node.openLines).isEqualTo(1);
    }

    @Test
    void shouldKeepNoLineOnceEachLeaseIsOver() {
        search();
        node.runFor(Duration.ofSeconds(8));

        assertThat(node.openLines).isLessThanOrEqualTo(1);
    }

    @Test
    void shouldPassOverANodeThatIsFullUnlessItHasTheSession() {
        search();
        node.answers = call -> new Answer.Checked(2, List.of(), List.of(), true);
        node.runFor(Duration.ofSeconds(4));
        assertThat(found).isEmpty();

        node.answers = call -> new Answer.Checked(1, List.of(), List.of(), true);
        node.runFor(Duration.ofSeconds(1));
        assertThat(found).isNotEmpty();
    }
}

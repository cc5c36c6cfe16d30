/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.Retention;
import io.totemic.topic.data.StoredEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TopicStateTest {
    private static final Bytes NOTHING = StoredEvent.keyOf("");
    private static final Place ORIGIN = new Place(4, 1);

    private TopicState state = TopicState.EMPTY.agreed(ORIGIN);

    private TopicResult apply(final TopicCommand command) {
        final TopicState.Outcome outcome = state.apply(command, Page.justAfter(state.last()));
        state = outcome.state();
        return outcome.result();
    }

    private void publish(final String... keys) {
        Stream.of(keys)
                .forEach(key ->
                        apply(new TopicCommand.Publish(StoredEvent.keyOf(key), NOTHING, Long.MAX_VALUE, Place.NONE)));
    }

    private List<String> read(final Place after, final String prefix) {
        final Page page = state.page(after, StoredEvent.keyOf(prefix));
        final List<String> told = new ArrayList<>();
        page.missedBefore().ifPresent(before -> told.add("gap"));
        page.events().forEach(event -> told.add(StoredEvent.textOf(event.key())));
        told.addAll(page.hasMore() ? read(page.next(), prefix) : List.of());
        return told;
    }

    @Test
    void shouldRemoveOnlyWhatABoundDemands() {
        apply(new TopicCommand.Configure(new Retention(3, 603, 0)));
        publish("a", "b", "c");
        assertThat(read(ORIGIN, "")).containsExactly("a", "b", "c");
        publish("dd");
        assertThat(read(ORIGIN, "")).containsExactly("gap", "c", "dd");
        assertThat(read(state.log().floor(), "")).containsExactly("c", "dd");
    }

    @Test
    void shouldReplayTheTrimsOfEarlierReleasesOnlyAtTheDefaultSize() {
        publish("a", "b", "c");
        apply(new TopicCommand.Trim(402));
        assertThat(read(ORIGIN, "")).containsExactly("gap", "b", "c");
        apply(new TopicCommand.Configure(new Retention(9, 9_000, 0)));
        apply(new TopicCommand.Trim(201));
        assertThat(read(ORIGIN, "")).containsExactly("gap", "b", "c");
    }

    @Test
    void shouldCountEachTickOnceAndNeedNoneWhenEmpty() {
        apply(new TopicCommand.Configure(new Retention(9, 9_000, 1)));
        publish("a");
        apply(new TopicCommand.Tick(1));
        assertThat(apply(new TopicCommand.Tick(1))).isEqualTo(new TopicResult.Ignored());
        assertThat(read(ORIGIN, "")).containsExactly("a");
        apply(new TopicCommand.Tick(2));
        assertThat(read(ORIGIN, "")).containsExactly("gap");
        assertThat(state.isTimed()).isFalse();
    }

    @Test
    void shouldTakeAnEventWithoutRoomOnlyIfAnOlderOneGivesWay() {
        final TopicCommand withoutRoom = new TopicCommand.Publish(NOTHING, NOTHING, 0, Place.NONE);
        apply(new TopicCommand.Configure(new Retention(2, 9_000, 0)));
        publish("a");
        assertThat(apply(withoutRoom)).isEqualTo(new TopicResult.Full(401, 9_000));
        publish("b");
        assertThat(apply(withoutRoom)).isInstanceOf(TopicResult.Accepted.class);
    }

    @Test
    void shouldDeclareAGapWhereItWasResumedOnlyAfterALostEvent() {
        publish("a");
        final Place ofA = state.last();
        state = state.resumed(new Place(4, 1 << 30));
        assertThat(read(ofA, "")).isEmpty();
        assertThat(read(new Place(4, 500), "")).containsExactly("gap");
        publish("b");
        assertThat(read(ORIGIN, "")).containsExactly("a", "b");
        assertThat(read(ofA, "")).containsExactly("b");
        assertThat(read(Page.justAfter(ofA), "")).as("after a lost event").containsExactly("gap", "b");
        assertThat(read(new Place(4, 500), "")).containsExactly("gap", "b");
    }

    @Test
    void shouldDeclareEachNewLifeButNoOtherAgreement() {
        publish("a");
        state = state.agreed(new Place(4, 10));
        publish("b");
        state = state.agreed(new Place(8, 12)).agreed(new Place(12, 13));
        publish("c");
        state = state.agreed(new Place(12, 1 << 14));
        assertThat(read(ORIGIN, "")).containsExactly("a", "b", "gap", "c", "gap");
        assertThat(read(Page.justAfter(state.last()), "")).isEmpty();
    }

    @Test
    void shouldPageThroughManyEventsThatDoNotMatch() {
        publish(Collections.nCopies(10_000, "a").toArray(String[]::new));
        publish("bb");
        assertThat(state.page(ORIGIN, StoredEvent.keyOf("bb")).events()).isEmpty();
        assertThat(read(ORIGIN, "bb")).containsExactly("bb");
        assertThat(read(ORIGIN, "")).hasSize(10_001);
    }

    private TopicResult publishAfter(final Place confirmed, final String key) {
        return apply(new TopicCommand.Publish(StoredEvent.keyOf(key), NOTHING, Long.MAX_VALUE, confirmed));
    }

    /** Of "a", "b" and "c", only the first is known to be confirmed. Returns its place. */
    private Place beginNewLifeAfterBurst(final int retained) {
        apply(new TopicCommand.Configure(new Retention(retained, 9_000, 0)));
        publishAfter(ORIGIN, "a");
        final Place confirmed = state.last();
        publishAfter(confirmed, "b");
        publishAfter(confirmed, "c");
        state = state.agreed(new Place(8, 100));
        return confirmed;
    }

    @Test
    void shouldGiveMovedEventsOnlyToThoseWhoCannotHaveHadThem() {
        final Place confirmed = beginNewLifeAfterBurst(9);
        publish("d");

        assertThat(read(ORIGIN, "")).containsExactly("a", "gap", "b", "c", "d");
        assertThat(read(confirmed, "")).containsExactly("gap", "b", "c", "d");
        assertThat(read(new Place(8, 99), "")).containsExactly("c", "d");
        assertThat(read(Page.justAfter(confirmed), "")).containsExactly("gap", "d");
        assertThat(state.page(new Place(4, 50), NOTHING).missedBefore()).contains(state.last());
    }

    @Test
    void shouldRememberAMoveAsLongAsAMovedEventIsRetained() {
        final Place further = Page.justAfter(beginNewLifeAfterBurst(2));
        publish("d");
        assertThat(read(state.log().floor(), "")).containsExactly("c", "d");
        assertThat(read(further, "")).containsExactly("gap", "d");

        publish("e");
        assertThat(state.log().breaks()).isEmpty();
    }

    @Test
    void shouldBeginWithAMovedEventIfAllBeforeItWereRemoved() {
        beginNewLifeAfterBurst(1);

        assertThat(read(state.log().floor(), "")).containsExactly("c");
    }

    @Test
    void shouldNotPublishWhatWasFirstSentInAnEarlierLife() {
        assertThat(publishAfter(beginNewLifeAfterBurst(9), "d")).isEqualTo(new TopicResult.Ignored());
        assertThat(read(ORIGIN, "")).doesNotContain("d");
    }
}

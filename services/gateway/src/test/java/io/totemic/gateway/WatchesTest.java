/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.StateName;
import io.totemic.map.data.Bytes;
import io.totemic.spi.ClientRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WatchesTest {

    @Test
    void shouldLookForAnAbsentStateOnlyWhenSomeStateHasBeenOpened() {
        final List<StateName> sought = new ArrayList<>();
        final Watches watches = new Watches(
                (state, onChanged) -> {
                    sought.add(state);
                    return Optional.empty();
                },
                state -> {});
        final StateName absent = StateName.parse("map/absent");
        final ClientSession session = new ClientSession(
                "s", Rights.ALL, ClientRequests.Session.NONE, Optional.empty(), watches, List.of(), 0);
        watches.add(new Watches.Watch(session, 1, absent, Bytes.of(new byte[1]), false));
        sought.clear();

        watches.onTick(0);
        assertThat(sought).isEmpty();

        watches.onTick(1);
        watches.onTick(1);
        assertThat(sought).containsExactly(absent);
    }
}

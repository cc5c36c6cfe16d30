/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.memory.ClientBudget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OccupancyTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private final ClientBudget budget = new ClientBudget(ClientBudget.LIMIT_MIN_BYTES);
    private final List<String> closed = new ArrayList<>();
    private long nowNs;
    private Occupancy server = new Occupancy(budget, 2, () -> nowNs);

    private ConnectionRoom admit(final String name) {
        return server.admit(true, () -> closed.add(name)).orElseThrow();
    }

    private ConnectionRoom admitClient(final String name) {
        final ConnectionRoom room = admit(name);
        room.onRequest();
        room.onToken();
        room.onResponse(false);
        return room;
    }

    @Test
    void shouldCloseAConnectionThatIsBeingAnsweredOnlyAfterAllQuietOnes() {
        admit("backup").onRequest();
        admit("quiet");
        admit("upload").onRequest();
        assertThat(closed).containsExactly("quiet");

        admit("probe");
        assertThat(closed).containsExactly("quiet", "backup");
    }

    @Test
    void shouldCloseTheStalledRequestOfAStrangerBeforeANewConnection() {
        server = new Occupancy(budget, 3, () -> nowNs);
        admitClient("slow upload of a client").onRequest();
        admit("half a body").onRequest();
        nowNs += SECOND_NS;
        admit("probe");
        admit("next");
        assertThat(closed).containsExactly("half a body");
    }

    @Test
    void shouldCloseQuietStrangersBeforeTheIdleConnectionsOfClients() {
        admitClient("client");
        admit("stranger");
        nowNs += SECOND_NS;

        admit("first");
        admit("second");

        assertThat(closed).containsExactly("stranger", "client");
    }

    @Test
    void shouldNeverCloseAConnectionWithACall() {
        assertThat(admitClient("heartbeat").tryToServe(Occupancy.Purpose.SESSION))
                .isTrue();
        nowNs += SECOND_NS;

        admit("first");
        admit("second");
        admit("third");

        assertThat(closed).containsExactly("first", "second");
    }

    @Test
    void shouldRefuseNewClientsFirstThenCallsAndHeartbeatsLast() {
        server = new Occupancy(budget, 16, () -> nowNs);
        int serving = 0;
        for (; !server.isCrowded(); serving++) {
            assertThat(admitClient("").tryToServe(Occupancy.Purpose.WAITING)).isTrue();
        }
        assertThat(serving).isEqualTo(8);

        while (admitClient("").tryToServe(Occupancy.Purpose.WAITING)) {
            serving++;
        }

        assertThat(serving).isEqualTo(10);
        assertThat(admitClient("").tryToServe(Occupancy.Purpose.WORK)).isTrue();
        assertThat(admitClient("").tryToServe(Occupancy.Purpose.WORK)).isTrue();
        assertThat(admitClient("").tryToServe(Occupancy.Purpose.WORK)).isFalse();
        assertThat(admitClient("").tryToServe(Occupancy.Purpose.SESSION)).isTrue();
    }

    @Test
    void shouldLeaveRoomForCallsHoweverManyConnectionsCome() {
        server = new Occupancy(budget, Integer.MAX_VALUE, () -> nowNs);

        for (int i = 0; i < 1_000; i++) {
            assertThat(admit("").tryToHold(ConnectionRoom.Part.REQUEST, 60_000)).isTrue();
        }

        assertThat(budget.open(ClientBudget.Use.HTTP).tryTake(budget.mostBytes(ClientBudget.Use.HTTP) / 3))
                .isTrue();
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.journal.NodeJournal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OccupancyTest {
    private final List<String> closed = new ArrayList<>();
    private final Occupancy port = new Occupancy(new NodeJournal().host().clients(), false, 2);

    private ConnectionRoom admit(final String name) {
        return port.admit(() -> closed.add(name)).orElseThrow();
    }

    @Test
    void shouldCloseAConnectionThatIsBeingAnsweredOnlyAfterAllQuietOnes() {
        admit("backup").onRequest(false);
        admit("quiet");

        admit("upload").onRequest(false);
        assertThat(closed).containsExactly("quiet");

        admit("probe");
        assertThat(closed).containsExactly("quiet", "backup");
    }
}

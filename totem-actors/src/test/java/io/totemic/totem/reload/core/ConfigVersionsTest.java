/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class ConfigVersionsTest {
    private static final NodeId OTHER = NodeId.of(2);
    private static final NodeSet ALONE = NodeSet.of(NodeId.of(1));

    private static RegularConfiguration ring(final NodeSet members) {
        return new RegularConfiguration(new RingId(members.lowest(), 4), members, members, Level.CURRENT);
    }

    private static OptionalLong meet(final ConfigVersions own, final long otherVersion) {
        own.onRing(ring(ALONE.plus(OTHER)));
        new ConfigVersions(otherVersion).onRing(ring(ALONE.plus(OTHER))).ifPresent(told -> own.onMessage(OTHER, told));
        assertThat(own.versions()).containsEntry(OTHER, otherVersion);
        return own.pollHigher();
    }

    @Test
    void shouldBeOutdatedByTheFirstNodesThatItMeets() {
        final ConfigVersions own = new ConfigVersions(3);
        own.onRing(ring(ALONE));

        assertThat(meet(own, 4)).hasValue(4);
        assertThat(meet(new ConfigVersions(3), -1)).hasValue(-1);
    }

    @Test
    void shouldStayBesideLaterOnesAndWithoutAVersion() {
        final ConfigVersions own = new ConfigVersions(3);

        assertThat(meet(own, 2)).isEmpty();
        assertThat(meet(own, 4)).isEmpty();
        assertThat(meet(own, 0)).isEmpty();
        assertThat(meet(new ConfigVersions(0), 4)).isEmpty();
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapValue;
import io.totemic.ipc.linux.ClientSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionTest {

    private static final int OWN_USER = 500;
    private static final ClientSocket.Peer PACEMAKER = new ClientSocket.Peer(4711, 102, 105);

    private final Admission admission = new Admission(OWN_USER);

    @Test
    void shouldAdmitRootAndTheUserOfTheNode() {
        assertThat(admission.isAdmitted(new ClientSocket.Peer(1, 0, 7))).isTrue();
        assertThat(admission.isAdmitted(new ClientSocket.Peer(1, 7, 0))).isTrue();
        assertThat(admission.isAdmitted(new ClientSocket.Peer(1, OWN_USER, 7))).isTrue();
        assertThat(admission.isAdmitted(PACEMAKER)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"uidgid.uid.102", "uidgid.config.uid.102", "uidgid.gid.105", "uidgid.config.gid.105"})
    void shouldAdmitWhomAKeyNamesAsLongAsItSays1(final String key) {
        admission.onChange(new CmapChange(key, CmapValue.u8(1), null));
        assertThat(admission.isAdmitted(PACEMAKER)).isTrue();

        admission.onChange(new CmapChange(key, CmapValue.u8(0), CmapValue.u8(1)));
        assertThat(admission.isAdmitted(PACEMAKER)).isFalse();
        admission.onChange(new CmapChange(key, CmapValue.u32(1), CmapValue.u8(0)));
        assertThat(admission.isAdmitted(PACEMAKER)).as("of another type").isFalse();
        admission.onChange(new CmapChange(key, null, CmapValue.u32(1)));
        assertThat(admission.isAdmitted(PACEMAKER)).isFalse();
    }
}

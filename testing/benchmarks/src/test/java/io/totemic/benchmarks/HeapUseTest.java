/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class HeapUseTest {

    @Test
    void shouldGiveAnAllocationToTheFirstFrameThatIsNotOfTheJdk() {
        assertThat(HeapUse.ownerOf(List.of(
                        "java.util.Arrays",
                        "io.totemic.protocol.codec.FrameCodec",
                        "org.apache.pekko.actor.ActorCell")))
                .isEqualTo("Totemic");
        assertThat(HeapUse.ownerOf(List.of("scala.collection.immutable.List", "io.totemic.Totemic")))
                .isEqualTo("Pekko");
        assertThat(HeapUse.ownerOf(List.of("org.agrona.concurrent.UnsafeBuffer")))
                .isEqualTo("Aeron");
        assertThat(HeapUse.ownerOf(List.of("io.totemic.systemtests.member.SequenceWriter")))
                .isEqualTo("test");
        assertThat(HeapUse.ownerOf(List.of("java.lang.Thread"))).isEqualTo("JDK");
    }
}

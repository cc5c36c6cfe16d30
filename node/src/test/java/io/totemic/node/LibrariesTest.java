/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code .ci/check-projects} starts real projects with such versions. */
final class LibrariesTest {
    @Test
    void shouldKnowTheVersionsOfTheBuild() {
        assertThat(Libraries.present().versions())
                .hasSize(12)
                .containsEntry("agrona", Libraries.AGRONA)
                .containsEntry("aeron-driver", Libraries.AERON)
                .containsEntry("pekko-actor", Libraries.PEKKO);
        Libraries.present().check();
    }

    @Test
    void shouldFindASignedLibraryWithoutLoadingIt() {
        final List<String> loaded = new ArrayList<>();
        final ClassLoader recording = new ClassLoader(LibrariesTest.class.getClassLoader()) {
            @Override
            public Class<?> loadClass(final String name) throws ClassNotFoundException {
                loaded.add(name);
                return super.loadClass(name);
            }
        };
        assertThat(Libraries.isOnClassPath("org.bouncycastle.crypto.Digest", recording))
                .isTrue();
        assertThat(Libraries.isOnClassPath("org.example.Absent", recording)).isFalse();
        assertThat(loaded).containsExactly("org.example.Absent");
    }

    @Test
    void shouldFindALibraryThroughALoaderThatShowsNoFiles() {
        final ClassLoader secretive = new ClassLoader(LibrariesTest.class.getClassLoader()) {
            @Override
            public URL getResource(final String name) {
                return null;
            }
        };
        assertThat(Libraries.isOnClassPath("org.pcollections.PMap", secretive)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1.0.1, false", "1.8.0, false", "2.0.0, true"})
    void shouldWarnOnlyOfAnotherMajorVersionOfPekko(final String version, final boolean isWarned) {
        final Libraries libraries = new Libraries(Map.of("pekko-actor", version, "pekko-stream", version), any -> true);
        libraries.check();
        assertThat(libraries.advice().isPresent()).isEqualTo(isWarned);
    }

    @ParameterizedTest
    @CsvSource({"org.pcollections, pcollections", "org.bouncycastle, bcprov-jdk18on"})
    void shouldNameALibraryThatIsMissing(final String group, final String artifact) {
        assertThatThrownBy(new Libraries(Map.of(), name -> !name.startsWith(group))::check)
                .hasMessageContaining("lacks " + group + ":" + artifact + ": remove the exclusion");
    }

    @ParameterizedTest
    @CsvSource({
        "agrona, 1.22.0, add org.agrona:agrona:2.4",
        "aeron-driver, 1.52.0, io.aeron:aeron-driver",
        "aeron-client, 1.45.1, io.aeron:aeron-client",
        "jackson-core, 2.17.3, jackson-bom",
        "jackson-databind, 2.9.10, jackson-bom",
        "jackson-annotations, 2.14.3, jackson-bom",
        "jackson-annotations, 2.20, needs jackson-annotations 2.21",
        "pekko-actor, 1.1.5, pekko-bom_2.13:1.1.5",
        "pekko-actor-typed, 1.1.5, pekko-bom"
    })
    void shouldNameTheVersionAndTheRemedy(final String artifact, final String version, final String remedy) {
        final Map<String, String> versions = new HashMap<>(Libraries.present().versions());
        versions.put(artifact, version);
        assertThatThrownBy(new Libraries(versions, any -> true)::check)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(artifact + " " + version, remedy);
    }
}

/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.MapEngine;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class EnginesTest {

    public record Engine(String name) {
        public Engine {
            Objects.requireNonNull(name, "name");
        }

        public Engine() {
            this("none");
        }
    }

    /** A JVM lists constructors in any order. */
    @Test
    void shouldChooseTheConstructorByItsArguments() {
        assertThat(Engines.create(Engine.class, Engine.class.getName()).name()).isEqualTo("none");
        assertThat(Engines.create(Engine.class, Engine.class.getName(), "a").name())
                .isEqualTo("a");
    }

    @Test
    void shouldThrowWhatTheConstructorThrows() {
        assertThatThrownBy(() -> Engines.create(Engine.class, Engine.class.getName(), (Object) null))
                .isInstanceOf(NullPointerException.class);
    }

    @Test
    void shouldNameTheDependencyThatANodeNeeds() {
        assertThatThrownBy(MapEngine::get).hasMessageContaining("totemic-bootstrap");
    }
}

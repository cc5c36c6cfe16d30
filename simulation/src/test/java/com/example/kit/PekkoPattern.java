/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Code that an actor starts, and the outcome that Pekko's manual promises for it. */
record PekkoPattern(String name, String outcome, Function<ActorContext<?>, CompletionStage<?>> start) {}

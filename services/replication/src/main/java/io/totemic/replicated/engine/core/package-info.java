/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * What replicas of a state machine agree on, without clock, I/O or actors: the state to continue from after each change
 * of the membership, which replicas still need it, and when a command may be applied and answered. Entry class:
 * {@code Replica}. The state itself belongs to the actor; nothing here knows its type.
 */
package io.totemic.replicated.engine.core;

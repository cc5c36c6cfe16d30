/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

/**
 * Marks a state machine that gives things to replicas without needing their answer, such as locks or jobs. No round
 * waits for a blocked replica that has such a thing, so its own node checks all the time that it responds.
 */
public interface GrantingMachine {}

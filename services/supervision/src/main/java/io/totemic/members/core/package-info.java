/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * When the members of a group know of each other what each has said of itself. Entry class: {@code Introductions}. No
 * clock, no I/O, no actors.
 */
package io.totemic.members.core;

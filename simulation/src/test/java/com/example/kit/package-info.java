/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Tests of the test kit. They lie outside {@code io.totemic}, since the kit tells a user's code by its package. */
package com.example.kit;

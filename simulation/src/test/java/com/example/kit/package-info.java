/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Tests of the test kit. They lie outside of {@code io.totemic}, because the kit tells a user's code by its package. */
package com.example.kit;

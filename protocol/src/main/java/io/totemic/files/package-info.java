/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Files as all systems save them, with and without the modes of POSIX. Internal. */
package io.totemic.files;

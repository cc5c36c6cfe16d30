/**
 * Programs that use the library. Start at {@code Examples}, which runs one of them. Each has its own package, and a
 * section in docs/develop.
 */
package io.totemic.examples;

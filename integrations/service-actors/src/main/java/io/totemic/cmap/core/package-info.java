/**
 * The configuration map without I/O. Start at {@code CmapStore}. May import {@code protocol} and the JDK's data types;
 * tests enforce this.
 */
package io.totemic.cmap.core;

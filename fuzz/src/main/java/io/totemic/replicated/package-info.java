/** Targets for decoders that are package-private in the package of this name in another module. */
package io.totemic.replicated;

/**
 * All code that knows H2 from the inside. Read it again before an upgrade of H2. Chunks of the
 * database's file enter, and leave with checksums. Begin with {@code H2ChecksumFile}.
 */
package parley.timelineservice.store.h2;

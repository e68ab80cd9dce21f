package parley.timelineservice.store.search;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LogByteSizeMergePolicy;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.SearcherManager;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.util.IOUtils;

/**
 * The Lucene files of the search index. One thread writes and merges. Any thread may search the
 * last commit. After an exception, the index is only good for closing.
 */
final class LuceneIndex implements Closeable {
  /**
   * How far a commit has followed the log.
   *
   * @param added all posts up to this index are indexed
   * @param changed all removals and edits up to this index are applied
   */
  record Cursors(long added, long changed) {
    private static Cursors of(Map<String, String> commit) {
      return new Cursors(
          Long.parseLong(commit.get("added")), Long.parseLong(commit.get("changed")));
    }
  }

  private static final int SEGMENT_MB = 64;

  /** Bounds how long checksums delay a start or a purge. */
  static final long VERIFIED_BYTES_PER_STEP = 32_000_000;

  /** Lucene would advise an option for vector search, which this index does not use. */
  private static final Logger VECTOR_LOG =
      Logger.getLogger("org.apache.lucene.internal.vectorization");

  static {
    VECTOR_LOG.setLevel(Level.OFF);
  }

  private final String identity;
  private final Directory directory;
  private final PurgePolicy merges = new PurgePolicy();
  private final Queue<String> unverified = new ArrayDeque<>();
  private IndexWriter writer;
  private SearcherManager searchers;
  private SegmentInfos lastCommit;
  private volatile Cursors cursors;
  private volatile long bytes;

  /**
   * Opens the index in a folder and verifies its first files, or creates an empty one.
   *
   * @param incarnation identifies the replica's data, and changes with a restore
   * @param storedIndex the end of the log
   * @throws IOException also if the index is damaged, or belongs to other data
   */
  LuceneIndex(Path folder, long incarnation, long storedIndex) throws IOException {
    identity = PostSchema.VERSION + "/" + Long.toHexString(incarnation);
    // With memory mapping, an unreadable page could crash the JVM.
    directory = new NIOFSDirectory(folder);
    try {
      Cursors start =
          DirectoryReader.indexExists(directory) ? check(storedIndex) : new Cursors(0, storedIndex);
      writer =
          new IndexWriter(
              directory,
              new IndexWriterConfig(PostSchema.analyzer())
                  .setMergePolicy(merges)
                  .setMergeScheduler(new SerialMergeScheduler())
                  .setMaxFullFlushMergeWaitMillis(0)
                  .setCommitOnClose(false));
      write(start);
      searchers = new SearcherManager(directory, null);
    } catch (IOException | RuntimeException e) {
      IOUtils.closeWhileHandlingException(this);
      throw e;
    }
  }

  private Cursors check(long storedIndex) throws IOException {
    lastCommit = SegmentInfos.readLatestCommit(directory);
    String found = lastCommit.getUserData().get("identity");
    if (!identity.equals(found)) {
      throw new IOException(
          "it is for other data or another version: %s, not %s".formatted(found, identity));
    }
    Cursors stored = Cursors.of(lastCommit.getUserData());
    if (Math.max(stored.added, stored.changed) > storedIndex) {
      throw new IOException("it is ahead of the log, which ends at index " + storedIndex);
    }
    verify(VERIFIED_BYTES_PER_STEP);
    return stored;
  }

  /**
   * Verifies the next files of the last commit, and returns their size. After the last file, the
   * next call starts over.
   *
   * @param maxBytes soft bound
   * @throws IOException if a file is missing or has a wrong checksum
   */
  long verify(long maxBytes) throws IOException {
    unverified.retainAll(lastCommit.files(true));
    if (unverified.isEmpty()) {
      unverified.addAll(lastCommit.files(true));
    }
    long verified = 0;
    while (verified < maxBytes && !unverified.isEmpty()) {
      try (IndexInput file = directory.openInput(unverified.remove(), IOContext.READONCE)) {
        CodecUtil.checksumEntireFile(file);
        verified += file.length();
      }
    }
    return verified;
  }

  Cursors cursors() {
    return cursors;
  }

  long bytes() {
    return bytes;
  }

  void add(Document post) throws IOException {
    writer.addDocument(post);
  }

  void deletePosts(long[] indexes) throws IOException {
    if (indexes.length > 0) {
      writer.deleteDocuments(LongPoint.newSetQuery(PostSchema.INDEX, indexes));
    }
  }

  void deleteAuthor(long id) throws IOException {
    writer.deleteDocuments(PostSchema.author(id));
  }

  /** Makes all changes durable and searchable, and deletes the files that they have replaced. */
  void commit(Cursors next) throws IOException {
    if (!next.equals(cursors) || writer.hasUncommittedChanges()) {
      write(next);
      searchers.maybeRefreshBlocking();
    }
  }

  private void write(Cursors next) throws IOException {
    writer.setLiveCommitData(
        Map.of(
                "identity",
                identity,
                "added",
                Long.toString(next.added),
                "changed",
                Long.toString(next.changed))
            .entrySet());
    writer.commit();
    lastCommit = SegmentInfos.readLatestCommit(directory);
    long total = 0;
    for (SegmentCommitInfo segment : lastCommit) {
      total += segment.sizeInBytes();
    }
    bytes = total;
    cursors = next;
  }

  /** Returns the committed segments that still hold the grams of deleted documents. */
  List<String> segmentsWithDeletions() {
    return lastCommit.asList().stream()
        .filter(SegmentCommitInfo::hasDeletions)
        .map(segment -> segment.info.name)
        .toList();
  }

  /** Rewrites a segment without its deleted documents, unless a merge has done so. */
  void purge(String segment) throws IOException {
    merges.toPurge = segment;
    writer.forceMergeDeletes();
  }

  /** Runs a search on the last commit. Returns empty if the index is closed. */
  <T> Optional<T> search(Query query, long[] edited, Function<Candidates, T> search)
      throws IOException {
    IndexSearcher searcher;
    try {
      searcher = searchers.acquire();
    } catch (AlreadyClosedException e) {
      return Optional.empty();
    }
    try {
      searcher.setQueryCache(null);
      long added =
          Cursors.of(((DirectoryReader) searcher.getIndexReader()).getIndexCommit().getUserData())
              .added;
      return Optional.of(search.apply(new Candidates(searcher, query, added, edited)));
    } finally {
      searchers.release(searcher);
    }
  }

  /** Discards uncommitted changes. */
  @Override
  public void close() throws IOException {
    IOUtils.close(searchers, writer, directory);
  }

  static boolean exists(Path folder) throws IOException {
    try (Directory directory = new NIOFSDirectory(folder)) {
      return DirectoryReader.indexExists(directory);
    }
  }

  /**
   * Deletes the files of an index, even an open one: without its lock, a writer can create none.
   */
  static void delete(Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      Files.deleteIfExists(folder.resolve(IndexWriter.WRITE_LOCK_NAME));
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(folder, "{_,segments,pending_segments}*")) {
        for (Path file : files) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /**
   * Merges only neighbors, so that a search can skip segments by age. Purges one segment at a time,
   * because purging all in one commit would need the disk space of a second index.
   */
  private static final class PurgePolicy extends LogByteSizeMergePolicy {
    private String toPurge = "";

    PurgePolicy() {
      setMaxMergeMB(SEGMENT_MB);
      setNoCFSRatio(0);
    }

    @Override
    public MergeSpecification findForcedDeletesMerges(SegmentInfos segments, MergeContext context) {
      MergeSpecification merges = new MergeSpecification();
      segments.asList().stream()
          .filter(segment -> segment.info.name.equals(toPurge))
          .forEach(segment -> merges.add(new OneMerge(List.of(segment))));
      return merges;
    }
  }
}

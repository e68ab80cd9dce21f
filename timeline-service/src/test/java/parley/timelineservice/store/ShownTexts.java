package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.store.postings.PostingIndexTest.whenComplete;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedEntry;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.state.reads.TimelineReads.Selection;

/** Compares all that readers get of a timeline of {@link RandomTexts}. */
final class ShownTexts {

  private ShownTexts() {}

  /** Asserts that two timelines have the same runs, commands, posts and lists. */
  static void assertEqual(TimelineReads actual, TimelineReads expected) {
    long last = expected.appliedIndex();
    assertEntries(entries(actual), entries(expected));
    TreeSet<Long> indexes =
        LongStream.rangeClosed(1, last).boxed().collect(Collectors.toCollection(TreeSet::new));
    List<IndexedEntry> commands = expected.commands(indexes);
    assertEntries(
        actual.commands(indexes).stream().map(IndexedEntry::entry).toList(),
        commands.stream().map(IndexedEntry::entry).toList());
    Selection all = new Selection(Optional.empty(), 0, last, 1_000, false, true, Optional.empty());
    assertThat(actual.posts(all)).isEqualTo(expected.posts(all));

    LongStream pictures =
        commands.stream()
            .flatMap(found -> Picture.shownBy(found.entry().command()).stream())
            .mapToLong(picture -> PostingKind.picture(picture.file()))
            .distinct();
    LongStream replies = LongStream.rangeClosed(1, last).map(PostingKind.REPLIES::key);
    long[] keys =
        LongStream.concat(RandomTexts.keys(), LongStream.concat(pictures, replies)).toArray();
    Set<Long> withTexts =
        commands.stream()
            .filter(found -> !marks(found.entry()).isEmpty())
            .map(IndexedEntry::index)
            .collect(Collectors.toSet());
    Lists whole = new Lists(keys, 0, last, 1_000, false);
    assertThat(lists(actual, whole, withTexts)).isEqualTo(lists(expected, whole, withTexts));
  }

  private static void assertEntries(List<Entry> actual, List<Entry> expected) {
    assertThat(actual).hasSameSizeAs(expected);
    for (int i = 0; i < actual.size(); i++) {
      assertThat(settled(actual.get(i))).isEqualTo(settled(expected.get(i)));
    }
  }

  /** In a copied log, an older edit has the time of the text that came in its place. */
  private static Command settled(Entry entry) {
    return entry.command() instanceof Command.EditPost edit && edit.removed()
        ? new Command.EditPost(edit.author(), edit.index(), "", More.NONE, edit.readIndex())
            .withoutText()
        : entry.command();
  }

  /** Lists may have commands of removed users, and edits without texts. Readers leave them out. */
  private static List<List<Long>> lists(TimelineReads reads, Lists wanted, Set<Long> withTexts) {
    return whenComplete(() -> reads.lists(wanted)).stream()
        .map(list -> list.stream().filter(withTexts::contains).toList())
        .toList();
  }

  /** Returns the marks of all texts that readers get. */
  static Set<String> marks(TimelineReads reads) {
    return entries(reads).stream()
        .flatMap(entry -> marks(entry).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> marks(Entry entry) {
    return RandomTexts.marks(
        new String(EntryCodec.encode(List.of(entry)), StandardCharsets.ISO_8859_1));
  }

  private static List<Entry> entries(TimelineReads reads) {
    List<Entry> entries = new ArrayList<>();
    while (entries.size() < reads.appliedIndex()) {
      entries.addAll(EntryCodec.decode(reads.run(entries.size() + 1, 1 << 20).entries()));
    }
    return entries;
  }
}

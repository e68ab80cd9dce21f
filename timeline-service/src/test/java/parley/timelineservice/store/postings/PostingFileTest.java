package parley.timelineservice.store.postings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.PostingKind;
import parley.timelineservice.store.files.LocalFolder;

class PostingFileTest {
  private static final long FIRST_INDEX = 4_000;
  private static final long LAST_INDEX = 20_000;

  @TempDir Path folder;

  /** The gaps lie within blocks, between them, before the first list and after the last. */
  @ParameterizedTest
  @ValueSource(doubles = {0, 0.001, 0.05, 0.9})
  void countsReactionsToEarlierAndOwnPostsInAnyOrder(double shareOfPosts) throws IOException {
    Random random = new Random(1);
    List<Long> keys = new ArrayList<>();
    SortedMap<Long, Integer> lengths = new TreeMap<>();
    for (PostingKind kind : List.of(PostingKind.REPLIES, PostingKind.LIKES, PostingKind.QUOTES)) {
      for (long post = 1; post < FIRST_INDEX + 500; post++) {
        keys.add(kind.key(post));
        if (kind != PostingKind.QUOTES && random.nextDouble() < shareOfPosts) {
          lengths.put(kind.key(post), random.nextInt(100) == 0 ? 9_000 : 1 + random.nextInt(3));
        }
      }
    }
    List<Long> shuffled = new ArrayList<>(keys);
    Collections.shuffle(shuffled, random);

    try (PostingFile file = write(lengths)) {
      PostingPart.Lists lists = file.lists(new BlockCache());
      for (List<Long> order : List.of(keys, Lists.reverse(keys), shuffled)) {
        assertThat(Lists.transform(order, key -> lists.count(key, LAST_INDEX)))
            .isEqualTo(Lists.transform(order, key -> lengths.getOrDefault(key, 0)));
      }
    }
  }

  private PostingFile write(SortedMap<Long, Integer> lengths) throws IOException {
    try (PostingWriter writer =
        new PostingWriter(new LocalFolder(folder), 1, FIRST_INDEX, lengths.size())) {
      for (var list : lengths.entrySet()) {
        for (long index = LAST_INDEX - list.getValue(); index < LAST_INDEX; index++) {
          writer.add(list.getKey(), index);
        }
      }
      return writer.finish(LAST_INDEX, 0);
    }
  }
}

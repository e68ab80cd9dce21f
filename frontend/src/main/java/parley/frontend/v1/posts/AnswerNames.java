package parley.frontend.v1.posts;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OwnRecords;
import parley.log.RecordKind;
import parley.proto.records.StoredName;
import parley.proto.v1.AnswerName;

/**
 * The names of the people for whom a member answers. An answer holds only a name's id, so removing
 * its record erases it everywhere. For one attempt of one call.
 */
final class AnswerNames {
  private static final OwnRecords.Type<StoredName> TYPE =
      new OwnRecords.Type<>(RecordKind.ANSWER_NAME, StoredName.parser(), "names");

  /** JavaScript's numbers hold such an id exactly. */
  private static final long ID_MAX = 1L << 53;

  private final Supplier<OwnRecords<StoredName>> records;
  private final Supplier<Map<Long, StoredName>> stored;
  private final RandomGenerator random;

  /** The names that this call has used, by id. */
  private final Map<Long, String> used = new LinkedHashMap<>();

  AnswerNames(Call call, NamedUser user, RandomGenerator random) {
    this(() -> TYPE.open(call, user), random);
  }

  private AnswerNames(Supplier<OwnRecords<StoredName>> open, RandomGenerator random) {
    this.random = random;
    records = Suppliers.memoize(open::get);
    stored = Suppliers.memoize(() -> records.get().all());
  }

  /** Returns a member's names for an organizer, who may use them but must not see the list. */
  static AnswerNames forOrganizer(Call call, NamedUser member, RandomGenerator random) {
    return new AnswerNames(() -> TYPE.openAsOperator(call, member), random);
  }

  List<AnswerName> list() {
    return stored.get().entrySet().stream()
        .map(it ->
            AnswerName.newBuilder().setId(it.getKey()).setName(it.getValue().getName()).build())
        .sorted(Comparator.comparing(AnswerName::getName, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  void remove(long id) {
    if (stored.get().containsKey(id)) {
      records.get().drop(id);
    }
  }

  /** Uses the name with an id. Returns false if there is none. */
  boolean use(long id) {
    Optional.ofNullable(stored.get().get(id)).ifPresent(it -> used.put(id, it.getName()));
    return used.containsKey(id);
  }

  /** Uses a name in any case, and returns its id. A new one is stored only by {@link #keepFor}. */
  long use(String name) {
    Map<Long, String> known =
        new LinkedHashMap<>(Maps.transformValues(stored.get(), StoredName::getName));
    known.putAll(used);
    long id =
        Maps.filterValues(known, name::equalsIgnoreCase).keySet().stream()
            .findFirst()
            .orElseGet(() -> random.nextLong(1, ID_MAX));
    used.put(id, known.getOrDefault(id, name));
    return id;
  }

  /** Stores the names in use, so that retention deletes none of them before this post. */
  void keepFor(long post) {
    used.forEach((id, name) ->
        records
            .get()
            .update(
                id,
                "people.name",
                old ->
                    StoredName.newBuilder()
                        .setName(name)
                        .setLastPost(Math.max(post, old.map(StoredName::getLastPost).orElse(0L)))
                        .build()));
  }
}

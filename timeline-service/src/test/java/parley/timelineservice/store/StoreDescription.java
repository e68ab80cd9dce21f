package parley.timelineservice.store;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.log.Command;
import parley.log.More;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.IndexedPost;
import parley.timelineservice.state.reads.TimelineReads.Selection;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Followees;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * Says in lines all that a store holds for people, so that two releases can be compared. The lines
 * name no class of the code, which may change.
 */
public final class StoreDescription {

  private static final List<String> QUERIES =
      List.of(
          "SELECT * FROM timeline() ORDER BY idx",
          "SELECT idx, author, created_at FROM posts() ORDER BY idx DESC LIMIT 5",
          "SELECT idx, text FROM posts('ann') ORDER BY idx DESC LIMIT 5",
          "SELECT idx, author FROM timeline('bob') ORDER BY idx DESC LIMIT 5",
          "SELECT * FROM follows() ORDER BY follower, since",
          "SELECT * FROM profiles() ORDER BY name",
          "SELECT * FROM tokens() ORDER BY name, created_at",
          "SELECT name, idx FROM users ORDER BY id");

  private final List<String> lines = new ArrayList<>();

  private StoreDescription() {}

  /** Users, accounts, follows and posts, as an open store answers its frontends. */
  public static List<String> ofTimeline(ReplicaStorage storage) {
    StoreDescription description = new StoreDescription();
    TimelineReads reads = storage.reads();
    description.addUsers(reads.community());
    description.addPosts(reads);
    description.addDigests(storage);
    return description.lines;
  }

  /** The rows that people see in SQL. The store is closed. */
  public static List<String> ofSql(Path folder) throws SQLException {
    StoreDescription description = new StoreDescription();
    try (Connection connection = new DatabaseFile(folder).open()) {
      for (String query : QUERIES) {
        description.lines.add(query);
        description.addRows(connection, query);
      }
    }
    return description.lines;
  }

  private void add(String format, Object... values) {
    addLine(format.formatted(values));
  }

  private void addLine(String line) {
    lines.add(line.replace("\n", "\\n"));
  }

  private void addUsers(Community community) {
    add("%d users are there, and %d posts", community.users().present(), community.posts().count());
    for (int id = 0; id < community.users().created(); id++) {
      Community.Member user = community.member(id);
      if (!community.users().isThere(id)) {
        add("%s is removed", user.name());
        continue;
      }
      add(
          "%s, created %d, %d followers, follows %s",
          user.name(), user.createdMs(), user.followers(), follows(community, id));
      addAccount(community.accounts().of(id));
      String muted =
          Arrays.stream(community.mutes().of(id).ids())
              .mapToObj(community.users()::name)
              .collect(Collectors.joining(" "));
      if (!muted.isEmpty()) {
        add("  muted: %s", muted);
      }
    }
  }

  private static String follows(Community community, int id) {
    Followees all = community.follows().followees(id, 0, Integer.MAX_VALUE);
    return IntStream.range(0, all.ids().length)
        .mapToObj(i -> community.users().name(all.ids()[i]) + " since " + all.since()[i])
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private void addAccount(Account account) {
    add(
        "  profile '%s' '%s', password '%s', read up to %d",
        account.profile().displayName(),
        account.profile().about(),
        account.password(),
        account.read().timeline());
    if (!account.profile().picture().isNone()) {
      add("  picture %s", account.profile().picture().name());
    }
    Account.ReadMarks read = account.read();
    if (read.notifications() > 0 || read.cleared() > 0) {
      add("  notifications read up to %d, cleared up to %d", read.notifications(), read.cleared());
    }
    for (Account.GivenToken given : account.tokens()) {
      Command.Token token = given.token();
      add(
          "  token %s of '%s', %d to %d",
          hex(token.digest()), token.device(), token.createdMs(), token.expiresMs());
    }
  }

  private static String hex(ByteString bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }

  private void addPosts(TimelineReads reads) {
    long upTo = reads.appliedIndex();
    add("posts up to index %d", upTo);
    List<IndexedPost> all =
        reads
            .posts(
                new Selection(
                    Optional.empty(), 0, upTo, Integer.MAX_VALUE, false, false, Optional.empty()))
            .posts();
    for (IndexedPost each : all) {
      Command.Post post = each.post();
      add(
          "%d %s '%s' at %s, came %d, key %x %d",
          each.index(),
          post.author(),
          post.text(),
          post.hasTime() ? post.seconds() + "." + post.nanos() : "no time",
          post.timeMs(),
          post.key().writer(),
          post.key().sequence());
      // The mark of an announcement is derived on reading, so releases have not described it.
      More more = More.decode(post.more());
      var stored =
          more.isAnnouncement()
              ? more.withAnnouncement(false, more.isCorrected()).encode()
              : post.more();
      if (!stored.isEmpty()) {
        add("  with %s", hex(stored));
      }
    }
    Community community = reads.community();
    for (int id = 0; id < community.users().created(); id++) {
      if (community.users().isThere(id)) {
        String name = community.users().name(id);
        add("posts of %s: %s", name, indexes(reads, Followees.only(id)));
        Followees followees = community.follows().followees(id, 0, Integer.MAX_VALUE);
        add("home timeline of %s: %s", name, indexes(reads, fromTheBeginning(followees)));
        add("live since the follow: %s", indexes(reads, followees));
      }
    }
  }

  private static Followees fromTheBeginning(Followees followees) {
    return new Followees(followees.ids(), new long[followees.ids().length]);
  }

  private static String indexes(TimelineReads reads, Followees authors) {
    Selection wanted = Selection.newest(authors, reads.appliedIndex(), Integer.MAX_VALUE);
    return reads.posts(wanted).posts().stream()
        .map(post -> Long.toString(post.index()))
        .collect(Collectors.joining(" "));
  }

  /** Adds the sums by which hosts of two releases find out that they hold the same. */
  private void addDigests(ReplicaStorage storage) {
    long upTo = storage.fingerprint().appliedIndex();
    for (long index = 1; index <= upTo; index++) {
      long at = index;
      storage.digest(index).ifPresent(digest -> add("digest at %d: %x", at, digest));
    }
  }

  private void addRows(Connection connection, String query) throws SQLException {
    try (ResultSet rows = connection.createStatement().executeQuery(query)) {
      String[] row = new String[rows.getMetaData().getColumnCount()];
      while (rows.next()) {
        for (int column = 0; column < row.length; column++) {
          row[column] = rows.getString(column + 1);
        }
        addLine("  " + String.join("|", Arrays.asList(row)));
      }
    }
  }
}

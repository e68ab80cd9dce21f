package parley.frontend.archive;

import com.google.common.collect.FluentIterable;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.Email;
import parley.proto.v1.GetEmailRequest;
import parley.proto.v1.GetPreferencesRequest;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListAnswerNamesRequest;
import parley.proto.v1.ListBlockedRequest;
import parley.proto.v1.ListBlockedResponse;
import parley.proto.v1.ListFiltersRequest;
import parley.proto.v1.ListFollowedTagsRequest;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListFolloweesResponse;
import parley.proto.v1.ListFollowersRequest;
import parley.proto.v1.ListFollowersResponse;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListGroupsRequest;
import parley.proto.v1.ListGroupsResponse;
import parley.proto.v1.ListMessagesRequest;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ListMutedRequest;
import parley.proto.v1.ListMutedResponse;
import parley.proto.v1.ListPostsRequest;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ListReactedPostsRequest;
import parley.proto.v1.ListReactedPostsResponse;
import parley.proto.v1.ListRelationshipsRequest;
import parley.proto.v1.ListSeriesRequest;
import parley.proto.v1.ListSeriesResponse;
import parley.proto.v1.ListTalksRequest;
import parley.proto.v1.ListTalksResponse;
import parley.proto.v1.ListUserListsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.Relationship;
import parley.proto.v1.Series;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;
import parley.proto.v1.UserList;

/** The archive of a member: everything of hers that her token can read. */
public final class MemberArchive extends Archive {
  private final String member;
  private final String domain;

  /**
   * Reads the member's profile.
   *
   * @param domain follows the @ in the addresses of the CSV files
   */
  public MemberArchive(ArchiveSource source, String name, String domain) {
    super(
        source,
        source.call(
            ParleyGrpc.getGetUserMethod(), GetUserRequest.newBuilder().setName(name).build()));
    this.member = profile.getName();
    this.domain = domain;
  }

  @Override
  void writeOtherEntries(ArchiveWriter zip) throws IOException {
    writeSettings(zip);
    writeFollows(zip);
    writeLists(zip);
    writeMutesAndBlocks(zip);
    writeNotes(zip);
    writeGroups(zip);
    zip.jsonArray("likes.json", reactedPosts(Reaction.LIKE));
    zip.jsonArray("boosts.json", reactedPosts(Reaction.BOOST));
    zip.jsonArray("bookmarks.json", reactedPosts(Reaction.BOOKMARK));
  }

  @Override
  Optional<Iterator<ByteString>> document(long index, int position) {
    return source.document(index, position);
  }

  private void writeSettings(ArchiveWriter zip) throws IOException {
    zip.json(
        "preferences.json",
        source.call(
            ParleyGrpc.getGetPreferencesMethod(),
            GetPreferencesRequest.newBuilder().setUser(member).build()));
    Email email =
        source.call(
            ParleyGrpc.getGetEmailMethod(), GetEmailRequest.newBuilder().setUser(member).build());
    if (!email.equals(Email.getDefaultInstance())) {
      zip.json("email.json", email);
    }
    var filters =
        source.call(
            ParleyGrpc.getListFiltersMethod(),
            ListFiltersRequest.newBuilder().setUser(member).build());
    zip.jsonArray("filters.json", filters.getFiltersList());
    var tags =
        source.call(
            ParleyGrpc.getListFollowedTagsMethod(),
            ListFollowedTagsRequest.newBuilder().setUser(member).build());
    zip.jsonArray("followed_tags.json", tags.getTagsList());
    var names =
        source.call(
            ParleyGrpc.getListAnswerNamesMethod(),
            ListAnswerNamesRequest.newBuilder().setUser(member).build());
    if (names.getNamesCount() > 0) {
      zip.jsonArray("answer_names.json", names.getNamesList());
    }
    List<Series> missed =
        Streams.stream(
                all(
                    ParleyGrpc.getListSeriesMethod(),
                    ListSeriesRequest.newBuilder().setUser(member).build(),
                    ListSeriesResponse::getSeriesList))
            .filter(it -> it.getAbsencesCount() > 0)
            .toList();
    if (!missed.isEmpty()) {
      zip.jsonArray("absences.json", missed);
    }
  }

  private void writeFollows(ArchiveWriter zip) throws IOException {
    zip.begin("following_accounts.csv");
    zip.csvRow("Account address", "Show boosts", "Notify on new posts", "Languages");
    var followees =
        all(
            ParleyGrpc.getListFolloweesMethod(),
            ListFolloweesRequest.newBuilder().setUser(member).build(),
            ListFolloweesResponse::getUsersList);
    for (Contact contact : contacts(followees)) {
      zip.csvRow(
          address(contact.user),
          Boolean.toString(!contact.relationship.getHideBoosts()),
          Boolean.toString(contact.relationship.getNotify()),
          "");
    }
    writeAddresses(
        zip,
        "followers.csv",
        all(
            ParleyGrpc.getListFollowersMethod(),
            ListFollowersRequest.newBuilder().setUser(member).build(),
            ListFollowersResponse::getUsersList));
  }

  private void writeLists(ArchiveWriter zip) throws IOException {
    var lists =
        source.call(
            ParleyGrpc.getListUserListsMethod(),
            ListUserListsRequest.newBuilder().setUser(member).build());
    zip.jsonArray("lists.json", lists.getListsList());
    zip.begin("lists.csv");
    for (UserList list : lists.getListsList()) {
      var members = BatchGetUsersRequest.newBuilder().addAllIds(list.getMemberIdsList()).build();
      for (User user : source.call(ParleyGrpc.getBatchGetUsersMethod(), members).getUsersList()) {
        zip.csvRow(list.getTitle(), address(user));
      }
    }
  }

  private void writeMutesAndBlocks(ArchiveWriter zip) throws IOException {
    zip.begin("muted_accounts.csv");
    zip.csvRow("Account address", "Hide notifications");
    for (User user :
        all(
            ParleyGrpc.getListMutedMethod(),
            ListMutedRequest.newBuilder().setUser(member).build(),
            ListMutedResponse::getUsersList)) {
      zip.csvRow(address(user), Boolean.toString(!user.getMuteKeepsNotifications()));
    }
    writeAddresses(zip, "blocked_accounts.csv", blocked());
  }

  private Iterable<User> blocked() {
    return all(
        ParleyGrpc.getListBlockedMethod(),
        ListBlockedRequest.newBuilder().setUser(member).build(),
        ListBlockedResponse::getUsersList);
  }

  private void writeNotes(ArchiveWriter zip) throws IOException {
    zip.begin("notes.csv");
    zip.csvRow("Account address", "Note");
    var request =
        ListRelationshipsRequest.newBuilder().setUser(member).setIncludeNoted(true).build();
    var notes =
        Maps.uniqueIndex(
            source.call(ParleyGrpc.getListRelationshipsMethod(), request).getRelationshipsList(),
            Relationship::getId);
    var noted = BatchGetUsersRequest.newBuilder().addAllIds(notes.keySet()).build();
    for (User user : source.call(ParleyGrpc.getBatchGetUsersMethod(), noted).getUsersList()) {
      zip.csvRow(address(user), notes.get(user.getId()).getNote().strip());
    }
  }

  private void writeGroups(ArchiveWriter zip) throws IOException {
    var groups =
        all(
                ParleyGrpc.getListGroupsMethod(),
                ListGroupsRequest.newBuilder().setMine(true).build(),
                ListGroupsResponse::getGroupsList)
            .toList();
    zip.jsonArray(
        "groups.json",
        Lists.transform(groups, group -> group.toBuilder().clearUnreadCount().build()));
  }

  @Override
  FluentIterable<Post> posts() {
    var posts =
        all(
            ParleyGrpc.getListPostsMethod(),
            ListPostsRequest.newBuilder().setAuthor(member).setViewer(member).build(),
            ListPostsResponse::getPostsList);
    var inGroups =
        all(
            ParleyGrpc.getListGroupPostsMethod(),
            ListGroupPostsRequest.newBuilder().setOwn(true).setViewer(member).build(),
            ListPostsResponse::getPostsList);
    // Both lists have the posts in the member's own followers-only threads.
    return posts.append(inGroups.filter(post -> !post.getFollowersOf().equals(member)));
  }

  @Override
  FluentIterable<TalkMessage> messages() {
    // A new message moves its talk to the first page, so a second pass finds what the first one has
    // skipped.
    var talks =
        all(
                ParleyGrpc.getListTalksMethod(),
                ListTalksRequest.newBuilder().setUser(member).setWithHidden(true).build(),
                ListTalksResponse::getTalksList)
            .transform(Talk::getId);
    Set<Long> ids = talks.append(talks).toSet();
    return FluentIterable.from(ids).transformAndConcat(this::messagesOf);
  }

  private Iterable<TalkMessage> messagesOf(long talk) {
    return all(
        ParleyGrpc.getListMessagesMethod(),
        ListMessagesRequest.newBuilder().setUser(member).setTalk(talk).build(),
        ListMessagesResponse::getMessagesList);
  }

  private Iterable<Post> reactedPosts(Reaction reaction) {
    return all(
        ParleyGrpc.getListReactedPostsMethod(),
        ListReactedPostsRequest.newBuilder().setUser(member).setReaction(reaction).build(),
        ListReactedPostsResponse::getPostsList);
  }

  private void writeAddresses(ArchiveWriter zip, String name, Iterable<User> users)
      throws IOException {
    zip.begin(name);
    for (User user : users) {
      zip.csvRow(address(user));
    }
  }

  private String address(User user) {
    return user.getName() + "@" + domain;
  }

  private record Contact(User user, Relationship relationship) {}

  private Iterable<Contact> contacts(Iterable<User> users) {
    return FluentIterable.from(Iterables.partition(users, PAGE_SIZE))
        .transformAndConcat(batch -> {
          var request =
              ListRelationshipsRequest.newBuilder()
                  .setUser(member)
                  .addAllIds(Lists.transform(batch, User::getId));
          var found = source.call(ParleyGrpc.getListRelationshipsMethod(), request.build());
          return IntStream.range(0, batch.size())
              .mapToObj(i -> new Contact(batch.get(i), found.getRelationships(i)))
              .toList();
        });
  }
}

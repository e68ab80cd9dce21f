package parley.frontend.v1.groups;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import parley.frontend.call.InvalidInput;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.log.GroupRef;
import parley.log.PostingKind;
import parley.proto.v1.ListGroupPostsRequest;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.Post;

/**
 * Lists what the caller has posted in groups. It reads as the host, because the caller may have
 * left them.
 */
record OwnGroupPosts(Pages pages) {
  ListPostsResponse list(Call call, ListGroupPostsRequest request, Stretch stretch, int size) {
    if (!request.getQuery().isEmpty() || !request.getTag().isEmpty() || request.getWithUsers()) {
      throw new InvalidInput("own", "'own' can't be combined with query, tag or with_users");
    }
    GroupAccess.requireReader(call, "");
    GroupRef group =
        request.getGroup().isEmpty()
            ? GroupRef.NONE
            : GroupAccess.find(call, request.getGroup()).ref();
    int author = call.actAs(new NamedUser("own", call.reader().caller())).id();
    PostingPage own =
        new PostingPage(List.of(PostingKind.groupPosts(author)), size)
            .where(posting ->
                posting.post().isPresent() && (group.isNone() || posting.group().equals(group)));
    Slice<PostingPage.Posting> page = call.ask(Reader.HOST.withGroups(), own.read(stretch));
    return ListPostsResponse.newBuilder()
        .addAllPosts(withDetails(call, Viewer.find(call, request.getViewer()), page.entries()))
        .setNextPageToken(stretch.token(page.next()))
        .build();
  }

  /**
   * Counts and poll results show what others do, so only current members, and the owner of a
   * followers-only thread, get them.
   */
  private List<Post> withDetails(Call call, Viewer viewer, List<PostingPage.Posting> entries) {
    List<Integer> ids = entries.stream().map(entry -> entry.group().id()).distinct().toList();
    Set<String> joined =
        call.ask(Queries.groups(List.of(), ids)).stream()
            .filter(GroupView::isMember)
            .map(group -> group.ref().name())
            .collect(Collectors.toSet());
    List<Post> posts = PostingPage.posts(entries);
    List<Post> readable =
        posts.stream()
            .filter(post ->
                joined.contains(post.getGroup()) || post.getFollowersOf().equals(post.getAuthor()))
            .toList();
    Map<Long, Post> detailed =
        Maps.uniqueIndex(pages.detailed(call, viewer, readable), Post::getIndex);
    return posts.stream().map(post -> detailed.getOrDefault(post.getIndex(), post)).toList();
  }
}

package parley.timelineservice.query;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.agrona.collections.LongArrayList;
import parley.log.Command;
import parley.log.More;
import parley.proto.store.LookupRequest;
import parley.proto.store.PostView;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/** Finds how each of many users sees one post. For one thread and one request. */
record PostViewsQuery(LookupRequest request, TimelineReads reads) {
  /** Returns one view for each of the request's readers, in their order. */
  List<PostView> views(long index) {
    List<TimelineReads.IndexedEntry> found = reads.commands(new TreeSet<>(List.of(index)));
    if (found.isEmpty() || !(found.get(0).entry().command() instanceof Command.Post post)) {
      return Collections.nCopies(request.getPostReadersCount(), PostView.getDefaultInstance());
    }
    Community community = reads.community();
    int author = community.users().idEver(post.author());
    boolean hasPoll = More.decode(post.more()).poll().isPresent();
    Map<String, Integer> reactions = reactions(index);
    List<PostView> views = new ArrayList<>();
    for (String reader : request.getPostReadersList()) {
      Visibility visibility =
          Visibility.of(community, reader, reader, request.getNowMs(), request.getWithGroups());
      PostView.Builder view = PostView.newBuilder();
      if (visibility.callerId() != Users.UNKNOWN
          && visibility.admits()
          && visibility.shows(index, found.get(0).entry())) {
        view.setShown(true)
            .setFollowsAuthor(community.follows().since(visibility.callerId(), author) != 0)
            .setReactions(reactions.getOrDefault(reader, 0));
        if (hasPoll) {
          var own = new PollQuery(reads, visibility, request.getAppliedIndex()).own(found.get(0));
          view.addAllOwnChoices(own.getOwnChoicesList())
              .setOwnAnswer(own.getOwnAnswer())
              .addAllOwnClaims(own.getOwnClaimsList());
        }
      }
      views.add(view.build());
    }
    return views;
  }

  /** Returns the readers' reactions as bits, by name. */
  private Map<String, Integer> reactions(long post) {
    LongArrayList keys = new LongArrayList();
    for (String reader : request.getPostReadersList()) {
      int id = reads.community().users().id(reader);
      for (Command.React.Kind kind : Command.React.Kind.values()) {
        keys.addLong(kind.mine().mine(id, post));
      }
    }
    NavigableSet<Long> indexes = new TreeSet<>();
    reads
        .lists(
            new TimelineReads.Lists(keys.toLongArray(), post, request.getAppliedIndex(), 1, false))
        .forEach(indexes::addAll);
    Map<String, Integer> reactions = new HashMap<>();
    for (TimelineReads.IndexedEntry found : reads.commands(indexes)) {
      // Two pairs of user and post may share a key.
      if (found.entry().command() instanceof Command.React react && react.index() == post) {
        reactions.merge(react.name(), 1 << react.kind().number(), (some, more) -> some | more);
      }
    }
    return reactions;
  }
}

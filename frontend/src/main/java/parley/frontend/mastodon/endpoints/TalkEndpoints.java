package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.stream.Stream;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.entities.MessageEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.HideTalkRequest;
import parley.proto.v1.ListTalksRequest;
import parley.proto.v1.ListTalksResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Range;
import parley.proto.v1.Talk;

/** Lists a user's talks, which Mastodon calls conversations, marks them as read, and hides them. */
final class TalkEndpoints {
  private static final int PAGE_MAX = 40;

  private TalkEndpoints() {}

  /** Lists talks. As in Mastodon, pages go by the ids of their last messages. */
  static Response list(AppRequest request) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    ForwardPage.Source<Talk> talks =
        ForwardPage.source(
            request,
            ParleyGrpc.getListTalksMethod(),
            ListTalksRequest.newBuilder()
                .setUser(request.self())
                .setRange(pageLinks.range())
                .setWithoutUnread(true)
                .build(),
            ListTalksResponse::getTalksList);
    // Apps open a conversation by its last message.
    ForwardPage<Talk> page =
        ForwardPage.find(talks.filter(Talk::hasLastMessage), pageLinks.limit(), "");
    List<Long> indexes = Lists.transform(page.items(), talk -> talk.getLastMessage().getIndex());
    return pageLinks.answer(indexes, conversations(request, page.items()), !page.next().isEmpty());
  }

  private static List<JsonText> conversations(AppRequest request, List<Talk> talks) {
    String self = request.self();
    Stream<String> people = talks.stream().flatMap(MessageEntities::names);
    Entities entities = request.read().naming(Stream.concat(Stream.of(self), people));
    return Lists.transform(talks, talk -> entities.messages().conversation(talk, self));
  }

  /** Marks a talk as read up to its last message. */
  static Response markRead(AppRequest request) {
    Talk talk =
        MessageEndpoints.list(request, request.id(), Range.getDefaultInstance(), 1).getTalk();
    if (talk.getUnread()) {
      MarkerEndpoints.markRead(
          request,
          mark -> mark.setTalk(talk.getId()).setTalkIndex(talk.getLastMessage().getIndex()));
    }
    return conversations(request, List.of(talk.toBuilder().setUnread(false).build()))
        .get(0)
        .response();
  }

  static Response hide(AppRequest request) {
    request.call(
        ParleyGrpc.getHideTalkMethod(),
        HideTalkRequest.newBuilder().setUser(request.self()).setTalk(request.id()).build());
    return Response.json(Json.object());
  }
}

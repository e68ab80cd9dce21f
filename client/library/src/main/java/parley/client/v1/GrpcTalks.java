package parley.client.v1;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import parley.client.v1.RetryRules.Repeat;
import parley.proto.v1.LeaveTalkRequest;
import parley.proto.v1.ListMessagesRequest;
import parley.proto.v1.ListTalksRequest;
import parley.proto.v1.MarkReadRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.WatchHomeTimelineRequest;

/** Makes the calls about talks, for one user. */
record GrpcTalks(GrpcParleyClient client, String user) implements Talks {
  GrpcTalks {
    Objects.requireNonNull(user);
  }

  @Override
  public CompletableFuture<Message> send(
      List<String> people, NewPost content, List<Picture> pictures) {
    return send(content.message(pictures).addAllPeople(people));
  }

  @Override
  public CompletableFuture<Message> send(long talk, NewPost content, List<Picture> pictures) {
    return send(content.message(pictures).setTalk(talk));
  }

  private CompletableFuture<Message> send(SendMessageRequest.Builder request) {
    return client.call(
        ParleyGrpc.getSendMessageMethod(),
        RetryRules.withRequestId(request.setAuthor(user).build()),
        Repeat.UNLESS_FULL,
        sent -> message(sent, Message.Kind.TEXT));
  }

  @Override
  public CompletableFuture<Page<Talk>> list(PageRequest page) {
    return client.call(
        ParleyGrpc.getListTalksMethod(),
        page.applyTo(ListTalksRequest.newBuilder().setUser(user)).build(),
        response ->
            Messages.page(response.getTalksList(), GrpcTalks::talk, response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<TalkPage> messages(long talk, PageRequest page) {
    return client.call(
        ParleyGrpc.getListMessagesMethod(),
        page.applyTo(ListMessagesRequest.newBuilder().setUser(user).setTalk(talk)).build(),
        response ->
            new TalkPage(
                talk(response.getTalk()),
                response.getMessagesList().stream().flatMap(each -> known(each).stream()).toList(),
                response.getDeletedPeopleList(),
                Messages.token(response.getNextPageToken())));
  }

  @Override
  public CompletableFuture<Void> markRead(long talk, long index) {
    return client.call(
        ParleyGrpc.getMarkReadMethod(),
        MarkReadRequest.newBuilder().setUser(user).setTalk(talk).setTalkIndex(index).build(),
        done -> null);
  }

  @Override
  public CompletableFuture<Boolean> remove(long index) {
    return client.community().deleteMessage(user, index, 0);
  }

  @Override
  public CompletableFuture<Boolean> leave(long talk) {
    return client.remove(
        ParleyGrpc.getLeaveTalkMethod(),
        LeaveTalkRequest.newBuilder().setUser(user).setTalk(talk).build());
  }

  @Override
  public Subscription watch(Optional<String> cursor, Consumer<Message> listener) {
    Objects.requireNonNull(listener);
    return client.watch(
        WatchHomeTimelineRequest.newBuilder()
            .setUser(user)
            .setCursor(cursor.orElse(""))
            .setWithMessages(true)
            .build(),
        response -> {
          if (response.hasMessage()) {
            known(response.getMessage()).ifPresent(listener);
          }
        });
  }

  private static Talk talk(parley.proto.v1.Talk talk) {
    return new Talk(
        talk.getId(),
        talk.getPeopleList(),
        talk.getHiddenPeople(),
        talk.hasLastMessage() ? known(talk.getLastMessage()) : Optional.empty(),
        talk.getUnread(),
        talk.getReadIndex());
  }

  /** Converts a message. Empty if only later releases know its kind. */
  private static Optional<Message> known(TalkMessage received) {
    return Messages.known(Message.Kind.values(), received.getKind())
        .map(kind -> message(received, kind));
  }

  private static Message message(TalkMessage received, Message.Kind kind) {
    parley.proto.v1.Post content =
        Messages.copy(received, parley.proto.v1.Post.newBuilder()).build();
    return new Message(
        received.getTalk(), kind, received.getPeopleList(), new Messages.Received(content, true));
  }
}

package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.gson.JsonObject;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.AddressPrefix;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.SchedulePostRequest;
import parley.proto.v1.ScheduledPost;
import parley.proto.v1.SendMessageRequest;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;

/** Decides who gets a {@link StatusDraft}, and chooses the call of {@code parley.v1}. It blocks. */
record StatusWriter(AppRequest request, StatusDraft draft) {
  /** An index that the log never reaches. */
  private static final long NOWHERE = 1L << 62;

  static Response create(AppRequest request) {
    return new StatusWriter(request, StatusDraft.of(request)).write();
  }

  /**
   * Writes a post or a message. An answer can only become a post after the answered post was read.
   * So no failure makes an answer to a message public.
   */
  private Response write() {
    long parent = draft.post().getReplyTo();
    try {
      return parent == 0
          ? writeUnder(Post.getDefaultInstance())
          : MessageEndpoints.orMessage(
              request, parent, () -> writeUnder(request.read().post(parent)), this::answer);
    } catch (StatusRuntimeException e) {
      // Apps would show this 404 as "Record not found".
      if (AppErrors.reason(e) == ErrorReason.DOCUMENT_NOT_FOUND) {
        throw AppErrors.impossible(
            Text.of(
                "A document is no longer available. Delete its line from the text, or attach it"
                    + " again in the browser."));
      }
      if (parent != 0 && AppErrors.reason(e) == ErrorReason.POST_NOT_FOUND) {
        return earlierReply().orElseThrow(() -> e);
      }
      throw e;
    }
  }

  /** Chooses the audience. A status that answers nothing has a parent with the index 0. */
  private Response writeUnder(Post parent) {
    GroupAddress address = new GroupAddress(request, draft, parent);
    StatusAudience audience = draft.audience();
    boolean isReply = parent.getIndex() != 0;
    if (audience.isDirect() && (isReply || !address.isGroup())) {
      return message(address, parent);
    }
    if (address.isGroup()) {
      return post(address, parent, false);
    }
    if (parent.getFollowersOf().isEmpty() && !audience.isForFollowers(request)) {
      audience.checkLocalOnly(request);
      return post(address, parent, false);
    }
    if (!isReply && !FollowRequestEndpoints.isLocked(request)) {
      throw AppErrors.impossible(
          Text.of(
              "To post to followers only, lock your account first. To write to a group, begin"
                  + " with its name, as in @class5b."));
    }
    return post(address, parent, true);
  }

  private Response post(GroupAddress address, Post parent, boolean isForFollowers) {
    CreatePostRequest post = draft.asPost(address.text()).setReplyTo(parent.getIndex()).build();
    return refuseUnexpected(
            () -> request.groups().named(address.group()).map(AccountEntities::asUser).stream())
        .or(() -> refuseUnexpected(() -> users(AddressedText.mentions(request, post.getText()))))
        .orElseGet(() -> publish(post, address.group(), isForFollowers));
  }

  private Response publish(CreatePostRequest post, String group, boolean isForFollowers) {
    if (draft.time().isPresent()) {
      var later = SchedulePostRequest.newBuilder().setPost(post).setPublishTime(draft.time().get());
      later.setGroup(group).setFollowersOnly(isForFollowers);
      ScheduledPost scheduled = request.call(ParleyGrpc.getSchedulePostMethod(), later.build());
      return Response.json(ScheduleEndpoints.entity(request, scheduled));
    }
    Post posted;
    if (!group.isEmpty()) {
      var inGroup = CreateGroupPostRequest.newBuilder().setGroup(group).setPost(post);
      posted = request.call(ParleyGrpc.getCreateGroupPostMethod(), inGroup.build());
    } else if (isForFollowers) {
      posted = request.call(ParleyGrpc.getCreateFollowersPostMethod(), post);
    } else {
      posted = request.call(ParleyGrpc.getCreatePostMethod(), post);
    }
    return StatusEndpoints.answer(request, posted);
  }

  /** Sends a message to the people whom its text names. */
  private Response message(GroupAddress address, Post parent) {
    AddressedText written = AddressedText.read(request, address.text());
    if (address.isGroup() && written.first().isEmpty()) {
      // Otherwise "@class5b about @dora" would go to Dora.
      throw AppErrors.impossible(
          Text.of(
              "Begin a private reply with the names of its readers. For the group, choose another"
                  + " visibility."));
    }
    List<String> people = written.people();
    // The recipients need not be members, so the message must not reveal a group's post.
    long replyTo = address.isGroup() ? 0 : parent.getIndex();
    return sendTo(people, draft.asMessage(written.text()).addAllPeople(people).setReplyTo(replyTo));
  }

  /** Sends an answer to a message. It stays in the talk, whichever visibility the app asks for. */
  private Response answer(MessageEndpoints.Found answered) {
    Talk talk = answered.talk();
    String text = AddressedText.readAnswer(request, draft.post().getText(), answered);
    return sendTo(talk.getPeopleList(), draft.asMessage(text).setTalk(talk.getId()));
  }

  private Response sendTo(List<String> people, SendMessageRequest.Builder message) {
    List<String> others = new ArrayList<>(draft.to().isEmpty() ? List.of() : people);
    draft.to().stream()
        .flatMap(name -> AddressedText.local(request, name.replaceFirst("^@", "")).stream())
        .forEach(name -> others.removeIf(name::equalsIgnoreCase));
    try {
      return refuse(users(others))
          .or(() -> refuseUnexpected(() -> users(people)))
          .orElseGet(() -> send(message));
    } catch (StatusRuntimeException e) {
      String name =
          ApiError.detail(e, ErrorInfo.class).map(it -> it.getMetadataMap().get("name")).orElse("");
      if (AppErrors.reason(e) == ErrorReason.RECIPIENT_UNREACHABLE && !name.isEmpty()) {
        throw AddressedText.unreachable("@" + name);
      }
      if (AppErrors.reason(e) == ErrorReason.NO_RECIPIENTS_LEFT && message.getPeopleCount() > 0) {
        throw AddressedText.unreachable("@" + message.getPeople(0));
      }
      // Apps show no text with a 404, but the user must learn which person or picture is missing.
      boolean isMissing = AppErrors.hasCode(e, Status.Code.NOT_FOUND) && !request.isFromNobody(e);
      throw isMissing ? AppErrors.impossible(e.getStatus().getDescription()) : e;
    }
  }

  private Response send(SendMessageRequest.Builder message) {
    TalkMessage sent = request.call(ParleyGrpc.getSendMessageMethod(), message.build());
    return MessageEndpoints.status(request, sent).response();
  }

  /**
   * Finds what an earlier request with this key has written under a parent that is gone. Without
   * the parent, the audience is unknown. So these calls have no text, and answer {@link #NOWHERE}:
   * {@code parley.v1} recognizes the key, or refuses them, even if the parent is visible again.
   */
  private Optional<Response> earlierReply() {
    String key = draft.post().getRequestId();
    var post = CreatePostRequest.newBuilder().setAuthor(request.self()).setRequestId(key);
    var message = SendMessageRequest.newBuilder().setAuthor(request.self()).setRequestId(key);
    post.setReplyTo(NOWHERE);
    message.setReplyTo(NOWHERE).setTalk(NOWHERE);
    return AppErrors.unless(AppErrors.NOT_READABLE, () -> publish(post.build(), "", false))
        .or(() -> AppErrors.unless(AppErrors.NOT_READABLE, () -> send(message)));
  }

  /** Returns an error if the status would reach accounts that the app has not allowed. */
  private Optional<Response> refuseUnexpected(Supplier<Stream<User>> reached) {
    return draft
        .allowed()
        .flatMap(ids -> refuse(reached.get().filter(it -> !ids.contains(it.getId()))));
  }

  /** Returns an error that names these accounts, if there are any but the author's. */
  private Optional<Response> refuse(Stream<User> accounts) {
    List<User> others = accounts.filter(user -> !user.getName().equals(request.self())).toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    String names = AddressPrefix.withPeople(Lists.transform(others, User::getName), "");
    JsonObject error =
        Json.object(
            "error",
            "Nothing was sent, because it would reach unexpected accounts: " + names,
            "code",
            "INVALID_ARGUMENT",
            "unexpected_accounts",
            AccountEndpoints.accounts(request, others));
    return Optional.of(Response.json(error).withStatus(422));
  }

  private Stream<User> users(List<String> names) {
    return request.read().named(names, "").stream();
  }

  /** Edits a post of the app's user. Other users find no such post of their own. */
  static Response edit(AppRequest request) {
    String self = request.self();
    long index = request.id();
    Text ifMessage = Text.of("Messages can't be edited. You can delete yours, and write it anew.");
    Post old =
        MessageEndpoints.refusingMessage(request, () -> request.read().post(index), ifMessage);
    StatusDraft draft = StatusDraft.ofEdit(self, request.form(), old.getPoll());
    draft.audience().checkUnchanged(request, old);
    var edit = draft.asEdit(new GroupAddress(request, draft, old).text(), old).setIndex(index);
    Post.Policy before = old.getQuotePolicy();
    Post.Policy after = draft.post().hasQuotePolicy() ? draft.post().getQuotePolicy() : before;
    // A narrower policy must protect the new text, and a refused edit must widen nothing.
    boolean narrows = before == Post.Policy.EVERYBODY || after == Post.Policy.NOBODY;
    if (after != before && narrows) {
      QuoteEndpoints.applyPolicy(request, old, after);
    }
    request.call(ParleyGrpc.getUpdatePostMethod(), edit.build());
    if (after != before && !narrows) {
      QuoteEndpoints.applyPolicy(request, old, after);
    }
    // Only a post that is read has its numbers, and the user's own reactions.
    return StatusEndpoints.answer(request, request.read().post(index));
  }
}

package parley.frontend.v1.steps;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import com.google.rpc.PreconditionFailure;
import com.google.rpc.ResourceInfo;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import parley.common.InvitationCode;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.Refusals;
import parley.log.Command;
import parley.log.More;
import parley.log.Outcome;
import parley.proto.v1.User;

/** The error of a call: a text for people, and a google.rpc.Status for programs. */
public record CallError(Status status, Metadata details) {
  private static final String USER_TYPE = User.getDescriptor().getFullName();
  private static final String SEQUENCE_TYPE = "SEQUENCE";
  private static final String PICTURE_TYPE = "PICTURE";

  public static CallError invalid(InvalidInput why) {
    return of(Code.INVALID_ARGUMENT, why.getMessage(), field(why.what(), why.getMessage()));
  }

  public static CallError noUser(NamedUser user) {
    return ofUser(Code.NOT_FOUND, "there is no user named " + InputRules.shown(user.name()), user);
  }

  public static CallError userExists(NamedUser user) {
    return ofUser(
        Code.ALREADY_EXISTS,
        "the name %s is already taken".formatted(InputRules.shown(user.name())),
        user);
  }

  /** The name differs from an existing one only in capital letters. */
  public static CallError nameTooSimilar(NamedUser user) {
    return ofUser(
        Code.ALREADY_EXISTS,
        "the name %s is already taken, with other capital letters"
            .formatted(InputRules.shown(user.name())),
        user);
  }

  /** The caller has not authenticated as this user, who has a password. */
  public static CallError mayNotActAs(Principal principal, String user) {
    return new CallError(principal.refusal(user), new Metadata());
  }

  public static CallError nameOfRemovedUser(NamedUser user) {
    return ofUser(
        Code.ALREADY_EXISTS,
        "the name %s belonged to a deleted user, and can't be used again"
            .formatted(InputRules.shown(user.name())),
        user);
  }

  public static CallError noToken(String id) {
    String text = "there is no token with the id " + InputRules.shown(id);
    return of(Code.NOT_FOUND, text, field("token_id", text));
  }

  public static CallError noPost(String field, String author, long index) {
    String text = "there is no post by %s at index %d".formatted(InputRules.shown(author), index);
    return of(Code.NOT_FOUND, text, field(field, text));
  }

  public static CallError noPost(long index) {
    return noPostAt("index", index);
  }

  /** The post that a reply answers was removed, or never existed. */
  public static CallError noPostToAnswer(String field, Command.Post reply) {
    return noPostAt(field, More.decode(reply.more()).replyTo());
  }

  private static CallError noPostAt(String field, long index) {
    String text = "there is no post at index %d".formatted(index);
    return of(Code.NOT_FOUND, text, field(field, text));
  }

  /** The caller has no seat in such a talk. The words do not tell whether it exists. */
  public static CallError noTalk(long index) {
    String text = "you have no conversation at index %d".formatted(index);
    return of(Code.NOT_FOUND, text, field("talk", text));
  }

  /** No post that the caller may read is at the index that a message refers to. */
  public static CallError noPostToReferTo(long index) {
    return noPostAt("reply_to", index);
  }

  /** A user cannot get messages, because anybody can act in a name without a password. */
  public static CallError noPasswordToRead(NamedUser user) {
    return unmet(
        USER_TYPE,
        user.field(),
        "%s has no password, so anybody could read this. Ask an administrator for a link that sets one."
            .formatted(user.name()));
  }

  /** The caller asks for messages in a name without a password. */
  public static CallError noPasswordForMessages(NamedUser user) {
    return unmet(
        USER_TYPE,
        user.field(),
        "Messages need a password, because anybody can use the name %s now."
            .formatted(user.name()));
  }

  /** The post has another version than the one that an edit replaces. */
  public static CallError editedMeanwhile(long index) {
    return unmet(
        "VERSION",
        "replaces",
        "post %d was edited in the meantime: read it again before you replace it".formatted(index));
  }

  /** The user has uploaded no picture with this id, or it was removed. */
  public static CallError noPicture(String field, String user, long id) {
    String text = "%s has no picture with the id %d".formatted(InputRules.shown(user), id);
    return of(Code.NOT_FOUND, text, field(field, text));
  }

  /** No user has uploaded a picture with this name, or it was removed. */
  public static CallError noPicture(String name) {
    String text = "there is no picture named " + name;
    return of(Code.NOT_FOUND, text, field("name", text));
  }

  /** Hosts will soon remove the picture. */
  public static CallError unusedPicture(String field, long id) {
    return unmet(
        PICTURE_TYPE,
        field,
        "the picture %d was not shown for a day, and will be removed; upload it again"
            .formatted(id));
  }

  /**
   * The post is neither the writer's next one nor one that was committed before.
   *
   * @param field the field of the request with the sequence
   */
  public static CallError outOfSequence(String field, long sequence) {
    String text =
        "post %d is out of order: an earlier post of this writer is missing, or the writer is unknown"
            .formatted(sequence);
    return unmet(SEQUENCE_TYPE, field, text);
  }

  /** The user blocks the other one, and so cannot follow them. */
  public static CallError blocked(NamedUser other) {
    return unmet(
        USER_TYPE,
        other.field(),
        "you have blocked %s: unblock this user first".formatted(InputRules.shown(other.name())));
  }

  /** Anybody can act in a name without a password, so such a name can have no standing. */
  public static CallError noPassword(NamedUser user) {
    return unmet(
        USER_TYPE,
        user.field(),
        "%s has no password, and needs one first: make a link for a new password"
            .formatted(InputRules.shown(user.name())));
  }

  /** The link has ended, was used up or withdrawn, or never existed. The text omits its code. */
  public static CallError linkRefused(String code) {
    String text = InvitationCode.explainRefusal(code);
    return of(Code.PERMISSION_DENIED, text, field("invitation", text));
  }

  /** Only people with a link can join, and the request has none. */
  public static CallError linkNeeded() {
    String text = "Only people with a link can join. Ask an administrator for one.";
    return of(Code.PERMISSION_DENIED, text, field("invitation", text));
  }

  /**
   * Nothing of this kind is in force at an index.
   *
   * @param what such as "open report"
   */
  public static CallError nothingAt(String what, long index) {
    String text = "there is no %s at index %d".formatted(what, index);
    return of(Code.NOT_FOUND, text, field("index", text));
  }

  /** The hosts have no memory for a further block, report or link. */
  public static CallError noRoom() {
    return of(
        Code.FAILED_PRECONDITION,
        "the hosts' memory is full: you can post, but not add blocks, reports or links");
  }

  /** The caller may not do what administrators do, or no longer. */
  public static CallError notAdministrator(Principal principal) {
    return new CallError(Refusals.notAdministrator(principal), new Metadata());
  }

  /** The author of an announcement is no administrator, or the caller is not this author. */
  public static CallError mayNotAnnounce(Principal principal, String author) {
    if (!principal.mayActAs(author)) {
      return principal.administers() ? mayNotActAs(principal, author) : notAdministrator(principal);
    }
    String text = "only administrators can post announcements, and %s is none";
    return of(Code.PERMISSION_DENIED, text.formatted(InputRules.shown(author)));
  }

  /** The log has answered with an outcome that this release does not expect for the command. */
  public static CallError unexpected(Outcome outcome) {
    return of(
        Code.INTERNAL,
        "the hosts have answered %s, which this host does not expect here: tell an operator"
            .formatted(outcome));
  }

  public void end(PendingCall call) {
    call.fail(status, details);
  }

  private static CallError ofUser(Code code, String text, NamedUser user) {
    ResourceInfo who =
        ResourceInfo.newBuilder()
            .setResourceType(USER_TYPE)
            .setResourceName(user.name())
            .setDescription(text)
            .build();
    return of(code, text, who, field(user.field(), text));
  }

  private static CallError unmet(String type, String field, String text) {
    return of(
        Code.FAILED_PRECONDITION,
        text,
        PreconditionFailure.newBuilder()
            .addViolations(
                PreconditionFailure.Violation.newBuilder()
                    .setType(type)
                    .setSubject(field)
                    .setDescription(text))
            .build());
  }

  private static BadRequest field(String field, String text) {
    return BadRequest.newBuilder()
        .addFieldViolations(
            BadRequest.FieldViolation.newBuilder().setField(field).setDescription(text))
        .build();
  }

  private static CallError of(Code code, String text, Message... details) {
    com.google.rpc.Status.Builder status =
        com.google.rpc.Status.newBuilder().setCode(code.getNumber()).setMessage(text);
    for (Message detail : details) {
      status.addDetails(Any.pack(detail));
    }
    StatusRuntimeException encoded = StatusProto.toStatusRuntimeException(status.build());
    return new CallError(encoded.getStatus(), encoded.getTrailers());
  }
}

package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import parley.common.host.PictureFolder;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.clips.Conversions;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PendingPost;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.PostingKind;
import parley.log.TokenScope;
import parley.proto.conversion.Conversion;
import parley.proto.v1.CancelClipResponse;
import parley.proto.v1.Clip;
import parley.proto.v1.DeletePictureRequest;
import parley.proto.v1.DeletePictureResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetPictureRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.UpdatePictureRequest;

/** Answers GetPicture, UpdatePicture, DeletePicture and CancelClip. */
public record PictureMethods(MessageReader messages, Conversions conversions) {
  public static final List<Rpc<PictureMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getGetPictureMethod(),
                  "GET /v1/users/{user}/pictures/{id}",
                  PictureMethods::get)
              .needs(TokenScope.WRITE_MEDIA),
          Rpc.of(
                  ParleyGrpc.getUpdatePictureMethod(),
                  "PATCH /v1/users/{user}/pictures/{id}",
                  PictureMethods::update)
              .needs(TokenScope.WRITE_MEDIA),
          Rpc.of(
                  ParleyGrpc.getDeletePictureMethod(),
                  "DELETE /v1/pictures/{name}",
                  PictureMethods::delete)
              .needs(TokenScope.ACCOUNT),
          Rpc.of(
                  ParleyGrpc.getCancelClipMethod(),
                  "DELETE /v1/users/{user}/clips/{id}",
                  PictureMethods::cancel)
              .needs(TokenScope.WRITE_MEDIA));

  private static final ApiError ADMINISTRATORS_ONLY =
      new ApiError(
          ErrorReason.ADMINISTRATORS_ONLY,
          "only operators of a host and administrators can delete pictures; users delete the posts"
              + " that show them");

  private static final ApiError POSTED =
      new ApiError(
          ErrorReason.PICTURE_ALREADY_POSTED,
          "This picture is already posted. Edit the post to change its description.");

  private static final ApiError SENT =
      new ApiError(
          ErrorReason.PICTURE_ALREADY_SENT,
          "This picture is already in a message, and messages can't be edited. Delete the message,"
              + " and send it again.");

  /** How many of a picture's newest uses are searched for a message. */
  private static final int SEARCHED_USES = 64;

  /** Reads direct messages for their user. */
  public interface MessageReader {
    /** Returns the selected messages that the user may read; none without the user's token. */
    Collection<Command.TalkMessage> read(
        Call call, NamedUser user, PrivateAccount account, Lookup lookup);
  }

  private Picture get(Call call, GetPictureRequest request) {
    parley.log.Picture picture = find(call, request);
    if (!picture.isPending()) {
      return encode(picture);
    }
    Conversion state = call.await(then -> conversions.find(picture, false, then));
    Picture.Builder pending = encode(picture).toBuilder();
    return switch (state.getStateCase()) {
      case AHEAD -> pending.mergeClip(Clip.newBuilder().setAhead(state.getAhead()).build()).build();
      case CONVERTING -> pending.setClip(Clip.newBuilder().setState(Clip.State.CONVERTING)).build();
      case FAILURE -> throw Conversions.decode(state.getFailure());
      // A frontend forgets a conversion only after it has committed the result.
      case STATE_NOT_SET ->
          encode(
              Optional.of(find(call, request))
                  .filter(it -> !it.isPending())
                  .orElseThrow(() -> Conversions.LOST));
    };
  }

  private CancelClipResponse cancel(Call call, GetPictureRequest request) {
    parley.log.Picture picture = find(call, request);
    if (picture.isPending()) {
      call.<Conversion>await(then -> conversions.find(picture, true, then));
    }
    return CancelClipResponse.getDefaultInstance();
  }

  private static parley.log.Picture find(Call call, GetPictureRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("id", request.getId());
    return UploadedPictures.find(call, user, "id", List.of(request.getId())).get(0).picture();
  }

  private Picture update(Call call, UpdatePictureRequest request) {
    NamedUser user = call.user("user", request.getUser());
    long id = request.getId();
    InputRules.checkIndex("id", id);
    InputRules.checkDescription("description", request.getDescription());
    parley.log.Picture picture =
        UploadedPictures.findUsable(call, user, "id", List.of(id))
            .get(0)
            .withAbout(request.getDescription());
    do {
      call.sync();
      if (request.getUnlessPosted()) {
        requireUnposted(call, user, picture.file());
      }
    } while (!describeInScheduledPosts(call, user, picture));
    call.submit(new Command.AddPicture(user.name(), picture, id))
        .failWith(CallError.noPicture("id", user.name(), id), Outcome.NO_SUCH_POST)
        .failWith(CallError.noUser(user), Outcome.INVALID_USER)
        .check();
    return encode(picture);
  }

  /** Returns false if one of these posts has been published or changed meanwhile. */
  private static boolean describeInScheduledPosts(
      Call call, NamedUser user, parley.log.Picture picture) {
    if (!call.caller().proves(user.name())) {
      return true;
    }
    List<PendingPost> described =
        PendingPost.read(call, user.name(), List.of()).stream()
            .filter(pending -> pending.describesOtherwise(picture))
            .map(pending -> pending.withDescription(picture))
            .toList();
    described.forEach(pending -> pending.checkSize(call, "description"));
    return call.submitAll(Write.of(described.stream().map(PendingPost::put).toList())).stream()
        .allMatch(
            put -> put.failWith(CallError.noUser(user), Outcome.INVALID_USER).checkOrConflict());
  }

  private void requireUnposted(Call call, NamedUser user, ByteString file) {
    PrivateAccount account = call.actAs(user);
    if (UploadedPictures.isPosted(call, account.id(), file)) {
      throw POSTED;
    }
    Lookup uses = call.newest(PostingKind.picture(file), SEARCHED_USES);
    if (messages.read(call, user, account, uses).stream()
        .anyMatch(message -> UploadedPictures.isPostWith(message.asPost(), file))) {
      throw SENT;
    }
  }

  private DeletePictureResponse delete(Call call, DeletePictureRequest request) {
    String name = request.getName();
    if (!PictureFolder.isName(name)) {
      throw new InvalidInput(
          "name",
          "the name %s is not a picture's: these have 64 digits from 0 to 9 and a to f"
              .formatted(ApiError.quote(name)));
    }
    if (!call.caller().administers()) {
      throw ADMINISTRATORS_ONLY;
    }
    call.requireRule(request.getRule());
    call.sync();
    ByteString file = ByteString.copyFrom(HexFormat.of().parseHex(name));
    int posts = new PictureDeletion(call, file, request.getRule()).run();
    return DeletePictureResponse.newBuilder().setPosts(posts).build();
  }

  /** Converts a picture of the log for {@code parley.v1}. */
  public static Picture encode(parley.log.Picture picture) {
    Picture.Builder encoded =
        Picture.newBuilder()
            .setId(picture.upload())
            .setName(picture.name())
            .setWidth(picture.width())
            .setHeight(picture.height())
            .setDescription(picture.about())
            .setBlurhash(picture.blurhash())
            .setAnimated(picture.animated());
    picture
        .clip()
        .ifPresent(clip ->
            encoded.setClip(
                Clip.newBuilder()
                    .setState(picture.isPending() ? Clip.State.WAITING : Clip.State.READY)
                    .setSoundOnly(clip.getSoundOnly())
                    .setDurationMs(clip.getDurationMs())
                    .setSizeBytes(clip.getBytes())));
    return encoded.build();
  }
}

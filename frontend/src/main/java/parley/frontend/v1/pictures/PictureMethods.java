package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import parley.common.PictureFolder;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.PendingCall;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.PostingKind;
import parley.proto.v1.DeletePictureRequest;
import parley.proto.v1.DeletePictureResponse;
import parley.proto.v1.GetPictureRequest;
import parley.proto.v1.Picture;
import parley.proto.v1.UpdatePictureRequest;

/** Answers GetPicture, UpdatePicture and DeletePicture. Owned by the loop. */
public final class PictureMethods {
  private static final Status ADMINISTRATORS_ONLY =
      Status.PERMISSION_DENIED.withDescription(
          "only operators of a host and administrators can delete pictures; users delete the posts"
              + " that show them");

  private static final Status POSTED =
      Status.FAILED_PRECONDITION.withDescription(
          "This picture is already posted. Edit the post to change its description.");

  private static final Status SENT =
      Status.FAILED_PRECONDITION.withDescription(
          "This picture is already in a message, and messages can't be edited. Delete the message,"
              + " and send it again.");

  /** How many of a picture's newest uses are searched for a message. */
  private static final int SEARCHED_USES = 64;

  /** Reads direct messages for their user. Called on the loop. */
  @FunctionalInterface
  public interface MessageReader {
    /**
     * Continues with the selected messages that the user may read; none without the user's token.
     */
    void read(
        PendingCall call,
        NamedUser user,
        PrivateAccount account,
        Lookup lookup,
        Consumer<Collection<Command.TalkMessage>> then);
  }

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final UploadedPictures pictures;
  private final MessageReader messages;

  public PictureMethods(
      FrontendServices services,
      ReadBarrier readings,
      UploadedPictures pictures,
      MessageReader messages) {
    this.services = services;
    this.readings = readings;
    this.pictures = pictures;
    this.messages = messages;
  }

  /** Answers GetPicture. */
  public void get(UnaryCall<?, Picture> call, GetPictureRequest request) throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    InputRules.checkIndex("id", request.getId());
    pictures.find(
        call,
        user,
        "id",
        List.of(request.getId()),
        found -> call.reply(encode(found.get(0).picture())));
  }

  /** Answers UpdatePicture. */
  public void update(UnaryCall<?, Picture> call, UpdatePictureRequest request) throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    InputRules.checkIndex("id", request.getId());
    InputRules.checkDescription("description", request.getDescription());
    pictures.findUsable(
        call,
        user,
        "id",
        List.of(request.getId()),
        found -> {
          parley.log.Picture picture = found.get(0).withAbout(request.getDescription());
          if (request.getUnlessPosted()) {
            readings.whenAdmitted(
                call, user, account -> describeUnlessPosted(call, user, account, picture));
          } else {
            describe(call, user, picture);
          }
        });
  }

  private void describeUnlessPosted(
      UnaryCall<?, Picture> call,
      NamedUser user,
      PrivateAccount account,
      parley.log.Picture picture) {
    Consumer<Boolean> decide =
        isPosted -> {
          if (isPosted) {
            call.fail(POSTED);
          } else {
            describeUnlessSent(call, user, account, picture);
          }
        };
    pictures.findWhetherPosted(call, account.id(), picture.file(), decide);
  }

  private void describeUnlessSent(
      UnaryCall<?, Picture> call,
      NamedUser user,
      PrivateAccount account,
      parley.log.Picture picture) {
    long asOf = services.timeline().appliedIndex();
    Lookup uses =
        new Lookup(asOf)
            .list(PostingKind.picture(picture.file()))
            .part(0, asOf, false, SEARCHED_USES);
    Consumer<Collection<Command.TalkMessage>> decide =
        found -> {
          if (found.stream()
              .anyMatch(message -> UploadedPictures.isPostWith(message.asPost(), picture.file()))) {
            call.fail(SENT);
          } else {
            describe(call, user, picture);
          }
        };
    messages.read(call, user, account, uses, decide);
  }

  private void describe(UnaryCall<?, Picture> call, NamedUser user, parley.log.Picture picture) {
    services.submit(
        call,
        List.of(new Command.AddPicture(user.name(), picture, picture.upload())),
        (command, outcome, index) -> {
          switch (outcome) {
            case DONE -> call.reply(encode(picture));
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
            case NO_SUCH_POST -> CallError.noPicture("id", user.name(), picture.upload()).end(call);
            default -> CallError.noUser(user).end(call);
          }
        });
  }

  /** Answers DeletePicture. */
  public void delete(UnaryCall<?, DeletePictureResponse> call, DeletePictureRequest request)
      throws InvalidInput {
    String name = request.getName();
    if (!PictureFolder.isName(name)) {
      throw new InvalidInput(
          "name",
          "the name %s is not a picture's: these have 64 digits from 0 to 9 and a to f"
              .formatted(InputRules.shown(name)));
    }
    if (!call.caller().administers()) {
      call.fail(ADMINISTRATORS_ONLY);
      return;
    }
    ByteString file = ByteString.copyFrom(HexFormat.of().parseHex(name));
    PictureDeletion deletion =
        new PictureDeletion(services, pictures, call, file, request.getRule());
    readings.whenRuleExists(
        call, request.getRule(), () -> readings.whenCurrentWithPictures(call, deletion::begin));
  }

  /** Converts a picture of the log for {@code parley.v1}. */
  public static Picture encode(parley.log.Picture picture) {
    return Picture.newBuilder()
        .setId(picture.upload())
        .setName(picture.name())
        .setWidth(picture.width())
        .setHeight(picture.height())
        .setDescription(picture.about())
        .setBlurhash(picture.blurhash())
        .setAnimated(picture.animated())
        .build();
  }
}

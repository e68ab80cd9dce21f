package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import parley.common.PictureFolder;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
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

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final UploadedPictures pictures;

  public PictureMethods(
      FrontendServices services, ReadBarrier readings, UploadedPictures pictures) {
    this.services = services;
    this.readings = readings;
    this.pictures = pictures;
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
            describeUnlessPosted(call, user, picture);
          } else {
            describe(call, user, picture);
          }
        });
  }

  private void describeUnlessPosted(
      UnaryCall<?, Picture> call, NamedUser user, parley.log.Picture picture) {
    Consumer<Boolean> decide =
        isPosted -> {
          if (isPosted) {
            call.fail(POSTED);
          } else {
            describe(call, user, picture);
          }
        };
    readings.whenAdmitted(
        call,
        user,
        account -> pictures.findWhetherPosted(call, account.id(), picture.file(), decide));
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

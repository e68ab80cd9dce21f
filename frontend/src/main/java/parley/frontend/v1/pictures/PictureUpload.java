package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.StreamCall;
import parley.frontend.error.ApiError;
import parley.frontend.pictures.PictureFile;
import parley.frontend.pictures.UnreadablePictureException;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.PictureSender;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OpeningStream;
import parley.frontend.v1.steps.ReadBarrier;
import parley.frontend.v1.steps.UserNames;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.AddPictureRequest.Opening;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Picture;

/**
 * Answers one AddPicture. Owned by the loop.
 *
 * <ol>
 *   <li>It waits for a place, because each upload takes megabytes.
 *   <li>It receives the file, and lets {@link PictureUploads#draw} draw the picture anew.
 *   <li>It sends the result to the hosts. Two of them must have synced it.
 *   <li>It adds the picture to the log. The index of this command is the picture's id.
 * </ol>
 *
 * <p>The place becomes free when the stream has ended and no thread works with the file any more.
 */
final class PictureUpload extends OpeningStream<AddPictureRequest, Picture>
    implements UploadPlaces.Upload, PictureSender.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(PictureUpload.class);
  private static final int PIECE_BYTES_MAX = 64 << 10;
  private static final int PIECES_AT_ONCE = 4;

  private static final Status NO_PASSWORD =
      new ApiError(
              ErrorReason.ACCOUNT_NEEDS_PASSWORD,
              "only users with a password can upload pictures; an operator can set one on a host:"
                  + " parley account NAME")
          .status();

  private static final Status GIVES_WAY =
      new ApiError(
              ErrorReason.UPLOAD_TOO_SLOW,
              "others wait, and the file did not arrive within {seconds} s; try again, or send a"
                  + " smaller one",
              UploadPlaces.ARRIVAL_S)
          .status();

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final PictureUploads uploads;
  private final UploadPlaces places;
  private final CommandLane commands;
  private NamedUser user;
  private String description;
  private int userId;

  /** The part of the file that has arrived; empty once the drawing has begun. */
  private ByteString received = ByteString.EMPTY;

  /** Whether the file is being drawn or sent. This continues if the client leaves. */
  private boolean isAtWork;

  /** Null until the picture is drawn. */
  private parley.log.Picture picture;

  PictureUpload(
      FrontendServices services,
      ReadBarrier readings,
      UserNames userNames,
      PictureUploads uploads,
      UploadPlaces places,
      StreamCall<AddPictureRequest, Picture> client) {
    super(services, readings, userNames, client);
    this.services = services;
    this.readings = readings;
    this.uploads = uploads;
    this.places = places;
    this.commands = services.commands(client.caller(), this::onOutcome);
    client.request(1);
  }

  @Override
  protected void onFirst(AddPictureRequest message) {
    if (!message.hasOpening()) {
      throw new InvalidInput("opening", "the first message must have an opening");
    }
    Opening opening = message.getOpening();
    user = NamedUser.checked(services.rules(), "opening.user", opening.getUser());
    description = opening.getDescription();
    InputRules.checkDescription("opening.description", description);
    readings.whenCurrent(this, EntryCodec.PICTURE_FORMAT, () -> enter(user, this::checkAccount));
  }

  private void checkAccount(PrivateAccount account) {
    if (account.hasPassword()) {
      userId = account.id();
      places.join(this);
    } else {
      fail(NO_PASSWORD);
    }
  }

  /**
   * Takes the file if the user's limit for a day allows it. Check this only now. Otherwise a user
   * could open a thousand streams before the first one counts.
   */
  @Override
  public void begin() {
    uploads.whenBelowLimit(this, userId, this::takeFile);
  }

  private void takeFile() {
    become(State.OPEN);
    if (client().isHalfClosed()) {
      onLast();
    } else {
      client().request(PIECES_AT_ONCE);
    }
  }

  @Override
  protected void onFurther(AddPictureRequest message) {
    ByteString piece = message.getPiece();
    if (!message.hasPiece()) {
      throw new InvalidInput("piece", "each message after the first must have a piece");
    }
    if (piece.size() > PIECE_BYTES_MAX) {
      throw new InvalidInput(
          "piece",
          "the piece has %d bytes, and the limit is %d; send several"
              .formatted(piece.size(), PIECE_BYTES_MAX));
    }
    if (received.size() + piece.size() > PictureFile.BYTES_MAX) {
      throw new InvalidInput(
          "piece",
          ErrorReason.FILE_TOO_LARGE,
          "the file has more than {limit} MB",
          PictureFile.BYTES_MAX >> 20);
    }
    client().hold(piece.size());
    received = received.concat(piece);
    client().request(1);
  }

  @Override
  protected void onLast() {
    if (state() != State.OPEN) {
      return;
    }
    if (received.isEmpty()) {
      fail(new InvalidInput("piece", ErrorReason.FIELD_EMPTY, "no file was sent"));
      return;
    }
    isAtWork = true;
    int bytes = received.size();
    byte[] file = received.toByteArray();
    received = ByteString.EMPTY;
    uploads.draw(file, (drawn, why) -> onDrawn(bytes, drawn, why));
  }

  private void onDrawn(int receivedBytes, PictureUploads.Named named, Throwable why) {
    if (named != null && isPending()) {
      byte[] file = named.drawn().file();
      client().hold(file.length - receivedBytes);
      picture =
          new parley.log.Picture(
              0,
              named.name(),
              named.drawn().width(),
              named.drawn().height(),
              description,
              file.length,
              named.drawn().blurhash(),
              named.drawn().animated());
      uploads.store(named, this);
      return;
    }
    if (why != null && why.getCause() instanceof UnreadablePictureException unreadable) {
      fail(new InvalidInput("piece", unreadable.reason(), unreadable.getMessage()));
    } else if (why != null) {
      LOG.error("A picture could not be drawn.", why);
      onBroken(
          new ApiError(
                  ErrorReason.INTERNAL_ERROR,
                  "the picture can't be drawn; the frontend's log has the details")
              .status());
    }
    onReleased();
  }

  @Override
  public void onStored() {
    if (isPending()) {
      commands.add(new Command.AddPicture(user.name(), picture, 0));
    }
  }

  @Override
  public void onRefused(Status why) {
    fail(why);
  }

  @Override
  public void onReleased() {
    isAtWork = false;
    if (!isPending()) {
      places.leave(this);
    }
  }

  private void onOutcome(Command command, Outcome outcome, long index) {
    if (outcome == Outcome.NOT_PROVEN) {
      fail(CallError.mayNotActAs(caller(), user.name()));
    } else if (outcome != Outcome.DONE) {
      fail(CallError.noUser(user));
    } else if (index > 0) {
      reply(index);
    } else {
      // Another primary has answered, which does not know the index.
      readings.whenCurrent(
          this, () -> UploadedPictures.findId(services, this, picture.file(), this::reply));
    }
  }

  private void reply(long id) {
    client().send(PictureMethods.encode(picture.withUpload(id)));
    end(Status.OK);
  }

  @Override
  public void giveWay() {
    if (!isAtWork && picture == null) {
      fail(GIVES_WAY);
    }
  }

  @Override
  public void giveUp(Status status) {
    super.giveUp(places.isWaiting(this) ? OpenCalls.TOO_MANY : status);
  }

  @Override
  public void onReady() {
    // The only message is the last one.
  }

  @Override
  protected void onEnd() {
    received = ByteString.EMPTY;
    commands.withdraw();
    if (!isAtWork) {
      places.leave(this);
    }
  }
}

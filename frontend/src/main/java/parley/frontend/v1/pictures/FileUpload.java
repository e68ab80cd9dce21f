package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.PictureFolder;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.StreamCall;
import parley.frontend.error.ApiError;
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
import parley.log.Outcome;
import parley.log.Picture;
import parley.proto.v1.ErrorReason;

/**
 * Answers one AddPicture or AddDocument. Owned by the loop.
 *
 * <ol>
 *   <li>It waits for a place, because each upload takes megabytes.
 *   <li>It receives the file, and {@linkplain #prepare prepares} it on another thread.
 *   <li>It sends the result to the hosts. Two of them must have synced it.
 *   <li>It adds the file to the log. The index of this command is the upload's id.
 * </ol>
 *
 * <p>The place becomes free when the stream has ended and no thread works with the file any more.
 */
abstract class FileUpload<Q extends Message, R> extends OpeningStream<Q, R>
    implements UploadPlaces.Upload, PictureSender.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(FileUpload.class);
  private static final int PIECE_BYTES_MAX = 64 << 10;
  private static final int PIECES_AT_ONCE = 4;

  private static final Status NO_PASSWORD =
      new ApiError(
              ErrorReason.ACCOUNT_NEEDS_PASSWORD,
              "only users with a password can upload files; an operator can set one on a host:"
                  + " parley account NAME")
          .status();

  private static final Status GIVES_WAY =
      new ApiError(
              ErrorReason.UPLOAD_TOO_SLOW,
              "others wait, and the file did not arrive within {seconds} s; try again, or send a"
                  + " smaller one",
              UploadPlaces.ARRIVAL_S)
          .status();

  private final PictureUploads uploads;
  private final UploadPlaces places;
  private final CommandLane commands;
  private NamedUser user;

  private int userId;

  /** The part of the file that has arrived; empty once it is being prepared. */
  private ByteString received = ByteString.EMPTY;

  /** Whether the file is being prepared or sent. This continues if the client leaves. */
  private boolean isAtWork;

  /** Null until the file is prepared. */
  private Picture picture;

  /** A file as hosts store it, and its description for the log. */
  record Prepared(Picture picture, byte[] file) {}

  FileUpload(UserNames userNames, PictureUploads uploads, StreamCall<Q, R> client) {
    super(userNames, client);
    this.uploads = uploads;
    this.places = uploads.places();
    this.commands = services.commands(client.caller(), this::onOutcome);
    client.request(1);
  }

  /** Throws {@link InvalidInput} if a file of this size is too large. */
  abstract void checkSize(String field, int bytes);

  /** Converts the received file on another thread. */
  abstract CompletionStage<Prepared> prepare(ByteString file);

  abstract R encode(Picture added);

  static ByteString hash(byte[] file) {
    return ByteString.fromHex(PictureFolder.nameOf(file));
  }

  /** Validates what all openings have in common. */
  final void checkOpening(boolean hasOpening, String name) {
    if (!hasOpening) {
      throw new InvalidInput("opening", "the first message must have an opening");
    }
    user = NamedUser.checked(services.rules(), "opening.user", name);
  }

  /** Authorizes the opening's user, and waits for a place. All hosts must know the log format. */
  final void start(int format) {
    ReadBarrier.whenCurrent(this, format, () -> enter(user, this::checkAccount));
  }

  private void checkAccount(PrivateAccount account) {
    if (account.isProtected()) {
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

  /** Takes a message after the opening. */
  final void receive(boolean hasPiece, ByteString piece) {
    if (!hasPiece) {
      throw new InvalidInput("piece", "each message after the first must have a piece");
    }
    if (piece.size() > PIECE_BYTES_MAX) {
      throw new InvalidInput(
          "piece",
          "the piece has %d bytes, and the limit is %d; send several"
              .formatted(piece.size(), PIECE_BYTES_MAX));
    }
    checkSize("piece", received.size() + piece.size());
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
    uploads.whenDone(prepare(received), (prepared, why) -> onPrepared(bytes, prepared, why));
    received = ByteString.EMPTY;
  }

  private void onPrepared(int receivedBytes, Prepared prepared, Throwable why) {
    if (prepared != null && isPending()) {
      client().hold(prepared.file().length - receivedBytes);
      picture = prepared.picture();
      uploads.store(prepared, this);
      return;
    }
    if (why != null && why.getCause() instanceof UnreadablePictureException unreadable) {
      fail(new InvalidInput("piece", unreadable.reason(), unreadable.getMessage()));
    } else if (why != null && why.getCause() instanceof InvalidInput invalid) {
      fail(invalid);
    } else if (why != null) {
      LOG.error("An uploaded file could not be processed.", why);
      onBroken(
          new ApiError(
                  ErrorReason.INTERNAL_ERROR,
                  "the file can't be processed; the frontend's log has the details")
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
      whenCurrent(() -> UploadedPictures.findId(this, picture.file(), this::reply));
    }
  }

  private void reply(long id) {
    client().send(encode(picture.withUpload(id)));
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

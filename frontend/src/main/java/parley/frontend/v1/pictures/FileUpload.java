package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.PictureFolder;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.StreamCall;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.pictures.UnreadablePictureException;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.PictureSender;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OpeningStream;
import parley.frontend.v1.steps.UserNames;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.Picture;
import parley.proto.v1.ErrorReason;

/**
 * Answers one AddPicture, AddDocument or AddClip. Owned by the loop.
 *
 * <ol>
 *   <li>It waits for a place, because each upload takes memory or disk space.
 *   <li>It receives the file, and {@linkplain #prepare prepares} it on another thread.
 *   <li>It sends the result to the hosts. Two of them must have synced it.
 *   <li>It adds the file to the log. The index of this command is the upload's id.
 * </ol>
 *
 * <p>The place becomes free when the stream has ended and no thread works with the file any more.
 */
abstract class FileUpload<Q extends Message, R> extends OpeningStream<Q, R>
    implements PictureSender.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(FileUpload.class);
  private static final int PIECE_BYTES_MAX = 64 << 10;
  private static final int PIECES_AT_ONCE = 4;

  private static final Status NO_PASSWORD =
      new ApiError(
              ErrorReason.ACCOUNT_NEEDS_PASSWORD,
              "only users with a password can upload files; an operator can set one on a host:"
                  + " parley account NAME")
          .status();

  private final PictureUploads uploads;
  private final CommandLane commands;
  private NamedUser user;

  private int userId;

  /** The memory that the received file takes, in bytes. */
  private int heldBytes;

  private long receivedBytes;

  /** Whether the file is being prepared or sent. This continues if the client leaves. */
  private boolean isAtWork;

  /** Null until the file is prepared. */
  private Picture picture;

  /** A file as hosts store it, and its description for the log. */
  record Prepared(Picture picture, byte[] file) {}

  FileUpload(UserNames userNames, PictureUploads uploads, StreamCall<Q, R> client) {
    super(userNames, client);
    this.uploads = uploads;
    this.commands = services.writer().send(Write.of().by(caller()), this, this::onResult);
    client.request(1);
  }

  /** Throws {@link InvalidInput} if a file of this size is too large. */
  abstract void checkSize(String field, long bytes);

  /** Takes a place, and calls {@link #begin} when it has one. */
  abstract void takePlace(String name);

  /** Frees the place, if it has one, and what has arrived. */
  abstract void leavePlace();

  /** Keeps the next part of the file, and requests a further message when it can take one. */
  abstract void keep(ByteString piece);

  /** Converts the received file on another thread. */
  abstract CompletionStage<Prepared> prepare();

  /** Continues with a file that is in the log, and finally calls {@link #answer} or fails. */
  abstract void onAdded(Picture added);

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

  /** Authorizes the opening's user, and waits for a place. */
  final void start() {
    whenCurrent(() -> enter(user, this::checkAccount));
  }

  private void checkAccount(PrivateAccount account) {
    if (account.isProtected()) {
      userId = account.id();
      takePlace(user.name());
    } else {
      fail(NO_PASSWORD);
    }
  }

  /**
   * Takes the file if the user's limit for a day allows it. Check this only now. Otherwise a user
   * could open a thousand streams before the first one counts.
   */
  public final void begin() {
    guard(() -> uploads.whenBelowLimit(this, userId, this::takeFile));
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
    receivedBytes += piece.size();
    checkSize("piece", receivedBytes);
    keep(piece);
  }

  /** Counts memory that the file takes until it is prepared. */
  final void hold(int bytes) {
    heldBytes += bytes;
    client().hold(bytes);
  }

  final long receivedBytes() {
    return receivedBytes;
  }

  /** Returns whether the whole file has arrived. */
  final boolean hasArrived() {
    return isAtWork || picture != null;
  }

  @Override
  protected void onLast() {
    if (state() != State.OPEN) {
      return;
    }
    if (receivedBytes == 0) {
      fail(new InvalidInput("piece", ErrorReason.FIELD_EMPTY, "no file was sent"));
      return;
    }
    uploads.whenDone(prepare(), this::onPrepared);
    isAtWork = true;
  }

  private void onPrepared(Prepared prepared, Throwable why) {
    if (prepared != null && isPending()) {
      hold(prepared.file().length - heldBytes);
      picture = prepared.picture();
      uploads.store(prepared, this);
      return;
    }
    if (why != null) {
      onFailed(why);
    }
    onReleased();
  }

  /** Ends the stream with the failure of work on another thread. */
  final void onFailed(Throwable why) {
    if (why.getCause() instanceof UnreadablePictureException unreadable) {
      fail(new InvalidInput("piece", unreadable.reason(), unreadable.getMessage()));
    } else if (why.getCause() instanceof ApiError error) {
      fail(error);
    } else if (why.getCause() instanceof IOException) {
      LOG.error("An uploaded file could not be processed.", why);
      fail(ApiError.internal());
    } else {
      onThrown(why);
    }
  }

  @Override
  public void onStored() {
    if (isPending()) {
      guard(() -> commands.add(new Command.AddPicture(user.name(), picture, 0)));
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
      leavePlace();
    }
  }

  private void onResult(CommandResult result) {
    if (!result.isDone()) {
      fail(result.is(Outcome.NOT_PROVEN) ? result.error() : CallError.noUser(user));
    } else if (result.index() > 0) {
      reply(result.index());
    } else {
      // Another primary has answered, which does not know the index.
      whenCurrent(() -> UploadedPictures.findId(this, picture.file(), this::reply));
    }
  }

  private void reply(long id) {
    onAdded(picture.withUpload(id));
  }

  /** Ends the stream with its only reply. */
  final void answer(R reply) {
    client().send(reply);
    end(Status.OK);
  }

  @Override
  public void onReady() {
    // The only message is the last one.
  }

  @Override
  protected void onEnd() {
    commands.withdraw();
    if (!isAtWork) {
      leavePlace();
    }
  }
}

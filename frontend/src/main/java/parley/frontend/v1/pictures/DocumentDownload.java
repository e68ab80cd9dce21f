package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.StreamCall;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.pictures.HostPictures;
import parley.frontend.pictures.PictureFile;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.OpeningStream;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.steps.UserNames;
import parley.log.Command;
import parley.log.Picture;
import parley.log.TokenScope;
import parley.proto.v1.DocumentPiece;
import parley.proto.v1.DownloadDocumentRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers one DownloadDocument. It reads the post as the caller, and only then the file. It reads
 * the next piece when the client can take it, so a slow client holds little memory. Owned by the
 * loop.
 */
public final class DocumentDownload extends OpeningStream<DownloadDocumentRequest, DocumentPiece> {
  public static final List<Rpc<Rpc.Opener<DownloadDocumentRequest, DocumentPiece>>> CALLS =
      List.of(
          Rpc.stream(
                  ParleyGrpc.getDownloadDocumentMethod(),
                  "GET /v1/posts/{index}/documents/{position}",
                  ParleyGrpc.getDownloadDocumentMethod().getResponseMarshaller())
              .needs(TokenScope.READ_STATUSES));

  private static final Logger LOG = LoggerFactory.getLogger(DocumentDownload.class);
  private static final int PIECE_BYTES = 64 << 10;

  private final FrontendLoop loop;
  private final HostPictures files;
  private final Reader reader;

  /** Null until the first message is sent. */
  private HostPictures.Pieces file;

  private int offset = PictureFile.HEADER_BYTES;
  private int fileBytes;
  private boolean isReading;

  /**
   * @param reader the caller, with the direct messages that the caller may read
   */
  public DocumentDownload(
      FrontendLoop loop,
      UserNames userNames,
      HostPictures files,
      Reader reader,
      StreamCall<DownloadDocumentRequest, DocumentPiece> client) {
    super(userNames, client);
    this.loop = loop;
    this.files = files;
    this.reader = reader;
    client.request(1);
  }

  @Override
  protected void onFirst(DownloadDocumentRequest request) {
    InputRules.checkIndex("index", request.getIndex());
    if (request.getPosition() < 0) {
      throw new InvalidInput(
          "position",
          "the position is %d; the first document has 0".formatted(request.getPosition()));
    }
    whenCurrent(() -> find(request.getIndex(), request.getPosition()));
  }

  private void find(long index, int position) {
    ApiError missing =
        CallError.nothingAt(ErrorReason.DOCUMENT_NOT_FOUND, "document " + position, index);
    // Authors keep their own documents after leaving a group.
    Query<Optional<Command>> own =
        Lookup.post(index)
            .as(caller -> Reader.HOST.withGroups())
            .map(found ->
                found
                    .<Command>map(LoggedPost::post)
                    .filter(post -> post.user().equals(reader.caller())));
    Query<Optional<Command>> readable =
        new Lookup()
            .command(index)
            .map(found -> Optional.ofNullable(found.commands().get(index)))
            .flatMap(
                found -> found.isEmpty() && reader.readsGroups() ? own : Query.answered(found));
    ask(
        reader,
        readable,
        found ->
            found.stream()
                .flatMap(command -> Picture.shownBy(command).stream())
                .filter(Picture::document)
                .skip(position)
                .findFirst()
                .ifPresentOrElse(document -> open(document, missing), () -> fail(missing)));
  }

  private void open(Picture document, ApiError missing) {
    become(State.OPEN);
    whenRead(
        files.open(document.name()),
        found -> found.ifPresentOrElse(pieces -> begin(document, pieces), () -> fail(missing)));
  }

  private void begin(Picture document, HostPictures.Pieces pieces) {
    file = pieces;
    fileBytes = document.bytes();
    client().hold(PIECE_BYTES + file.heldBytes());
    client().send(DocumentPiece.newBuilder().setDocument(Documents.encode(document)).build());
    onReady();
  }

  @Override
  public void onReady() {
    if (file != null && !isReading && client().isReady()) {
      isReading = true;
      whenRead(file.read(offset, Math.min(PIECE_BYTES, fileBytes - offset)), this::send);
    }
  }

  private void send(ByteString piece) {
    isReading = false;
    offset += piece.size();
    client().send(DocumentPiece.newBuilder().setPiece(piece).build());
    if (offset == fileBytes) {
      end(Status.OK);
    } else {
      onReady();
    }
  }

  private <T> void whenRead(CompletionStage<T> read, Consumer<T> then) {
    read.whenComplete((result, why) ->
        loop.execute(() -> {
          if (why != null) {
            onReadFailed(why);
          } else if (isPending()) {
            guard(() -> then.accept(result));
          }
        }));
  }

  private void onReadFailed(Throwable why) {
    if (Status.fromThrowable(why).getCause() instanceof ApiError error) {
      fail(error);
    } else {
      LOG.error("A document could not be read.", why);
      fail(ApiError.internal());
    }
  }

  @Override
  protected void onEnd() {
    file = null;
  }
}

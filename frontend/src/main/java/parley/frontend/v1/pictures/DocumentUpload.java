package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.StreamCall;
import parley.frontend.pictures.PictureFile;
import parley.frontend.v1.steps.UserNames;
import parley.log.Picture;
import parley.proto.v1.AddDocumentRequest;
import parley.proto.v1.Document;
import parley.proto.v1.ErrorReason;

/**
 * Answers one AddDocument. Hosts store the file unchanged. The upload's log entry belongs to no
 * group or talk, so it has only the {@link DocumentType} as its description. The file name enters
 * the log with the post.
 */
final class DocumentUpload extends BufferedUpload<AddDocumentRequest, Document> {
  private final Executor hashing;
  private String name;
  private DocumentType type;

  DocumentUpload(
      UserNames userNames,
      PictureUploads uploads,
      Executor hashing,
      StreamCall<AddDocumentRequest, Document> client) {
    super(userNames, uploads, client);
    this.hashing = hashing;
  }

  @Override
  protected void onFirst(AddDocumentRequest message) {
    checkOpening(message.hasOpening(), message.getOpening().getUser());
    name = DocumentType.trimName(message.getOpening().getName());
    type = DocumentType.ofName("opening.name", name);
    checkSize("opening.size_bytes", message.getOpening().getSizeBytes());
    start();
  }

  @Override
  protected void onFurther(AddDocumentRequest message) {
    receive(message.hasPiece(), message.getPiece());
  }

  @Override
  void checkSize(String field, long bytes) {
    if (bytes > PictureFile.BYTES_MAX - PictureFile.HEADER_BYTES) {
      throw new InvalidInput(
          field,
          ErrorReason.DOCUMENT_TOO_LARGE,
          "a document must be smaller than {limit} MB: compress or split it",
          PictureFile.BYTES_MAX >> 20);
    }
  }

  @Override
  CompletionStage<Prepared> convert(ByteString content) {
    return CompletableFuture.supplyAsync(
        () -> {
          type.checkContent("piece", content);
          byte[] file = PictureFile.ofDocument(content.toByteArray());
          return new Prepared(Picture.ofDocument(hash(file), type.name(), file.length), file);
        },
        hashing);
  }

  @Override
  void onAdded(Picture added) {
    answer(Documents.encode(added.withAbout(name)));
  }
}

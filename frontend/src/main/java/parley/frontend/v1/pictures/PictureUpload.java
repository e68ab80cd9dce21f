package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletionStage;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.StreamCall;
import parley.frontend.pictures.PictureFile;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.pictures.TranscodedPicture;
import parley.frontend.v1.steps.UserNames;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Picture;

/** Answers one AddPicture. Hosts store only the re-encoded picture. */
final class PictureUpload extends BufferedUpload<AddPictureRequest, Picture> {
  private final PictureTranscoder transcoder;
  private String description;

  PictureUpload(
      UserNames userNames,
      PictureUploads uploads,
      PictureTranscoder transcoder,
      StreamCall<AddPictureRequest, Picture> client) {
    super(userNames, uploads, client);
    this.transcoder = transcoder;
  }

  @Override
  protected void onFirst(AddPictureRequest message) {
    checkOpening(message.hasOpening(), message.getOpening().getUser());
    description = message.getOpening().getDescription();
    InputRules.checkDescription("opening.description", description);
    checkSize("opening.size_bytes", message.getOpening().getSizeBytes());
    start();
  }

  @Override
  protected void onFurther(AddPictureRequest message) {
    receive(message.hasPiece(), message.getPiece());
  }

  @Override
  void checkSize(String field, long bytes) {
    if (bytes > PictureFile.BYTES_MAX) {
      throw new InvalidInput(
          field,
          ErrorReason.FILE_TOO_LARGE,
          "the file has more than {limit} MB",
          PictureFile.BYTES_MAX >> 20);
    }
  }

  @Override
  CompletionStage<Prepared> convert(ByteString file) {
    return transcoder
        .transcode(file.toByteArray())
        .thenApply(drawn -> new Prepared(describe(drawn), drawn.file()));
  }

  private parley.log.Picture describe(TranscodedPicture drawn) {
    return new parley.log.Picture(
        0,
        hash(drawn.file()),
        drawn.width(),
        drawn.height(),
        description,
        drawn.file().length,
        drawn.blurhash(),
        drawn.animated());
  }

  @Override
  void onAdded(parley.log.Picture added) {
    answer(PictureMethods.encode(added));
  }
}

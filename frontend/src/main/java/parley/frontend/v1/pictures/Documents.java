package parley.frontend.v1.pictures;

import com.google.common.collect.Streams;
import java.util.List;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.pictures.PictureFile;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Picture;
import parley.proto.v1.Document;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.NewDocument;

/** Converts the documents of posts and messages between {@code parley.v1} and the log. */
public final class Documents {
  private static final String ID = "documents.id";
  private static final String NAME = "documents.name";

  private Documents() {}

  /** Validates a request's field {@code documents}. */
  public static void check(List<NewDocument> wanted) {
    InputRules.checkCount("documents", wanted.size(), Picture.EACH_MAX, "documents", "for a post");
    for (NewDocument document : wanted) {
      InputRules.checkIndex(ID, document.getId());
      DocumentType.ofName(NAME, DocumentType.trimName(document.getName()));
    }
  }

  /**
   * Returns the user's uploads for such a field, with its file names. Fails if one is missing or
   * has expired.
   */
  public static List<Picture> find(Call call, NamedUser user, List<NewDocument> wanted) {
    if (wanted.isEmpty()) {
      return List.of();
    }
    List<Long> ids = wanted.stream().map(NewDocument::getId).toList();
    return Streams.zip(
            UploadedPictures.find(call, user, ids, true, id -> missing(user, id)).stream(),
            wanted.stream(),
            (upload, document) -> named(user, upload, DocumentType.trimName(document.getName())))
        .toList();
  }

  private static Picture named(NamedUser user, UploadedPictures.Upload upload, String name) {
    Picture file = upload.picture();
    if (!upload.isUsed()) {
      throw missing(user, file.upload());
    }
    if (!DocumentType.ofName(NAME, name).name().equals(file.about())) {
      throw new InvalidInput(
          NAME,
          ErrorReason.DOCUMENT_TYPE,
          "the file name '{}' must keep the extension of its upload, {}",
          name,
          file.about());
    }
    return file.withAbout(name);
  }

  /** Replaces a document's file name by its type, because an upload keeps no name. */
  static Picture asUploaded(Picture document) {
    return document.withAbout(DocumentType.ofName(NAME, document.about()).name());
  }

  private static ApiError missing(NamedUser user, long id) {
    return new ApiError(
            ErrorReason.DOCUMENT_NOT_FOUND,
            "'{name}' has no document with the id {id}, or it has expired: upload it again",
            user.name(),
            id)
        .at(ID);
  }

  /** Converts a document of a post. The result omits the file's hash. */
  public static Document encode(Picture document) {
    return Document.newBuilder()
        .setId(document.upload())
        .setName(document.about())
        .setSizeBytes(document.bytes() - PictureFile.HEADER_BYTES)
        .build();
  }
}

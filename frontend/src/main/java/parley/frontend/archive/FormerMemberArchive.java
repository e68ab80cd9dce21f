package parley.frontend.archive;

import com.google.common.collect.FluentIterable;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import parley.frontend.pictures.PictureFile;
import parley.proto.archive.FindDocumentRequest;
import parley.proto.archive.FormerMembersGrpc;
import parley.proto.archive.Grant;
import parley.proto.archive.ListRequest;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;

/**
 * The archive of a former member: only her profile, her posts, the messages that she sent, and
 * their files.
 */
public final class FormerMemberArchive extends Archive {
  private final Grant grant;

  public FormerMemberArchive(ArchiveSource source, Grant grant) {
    super(source, grant.getProfile());
    this.grant = grant;
  }

  @Override
  FluentIterable<Post> posts() {
    return all(
        FormerMembersGrpc.getListPostsMethod(),
        ListRequest.newBuilder().setGrant(grant).build(),
        ListPostsResponse::getPostsList);
  }

  @Override
  FluentIterable<TalkMessage> messages() {
    return all(
        FormerMembersGrpc.getListMessagesMethod(),
        ListRequest.newBuilder().setGrant(grant).build(),
        ListMessagesResponse::getMessagesList);
  }

  @Override
  Optional<Iterator<ByteString>> document(long index, int position) {
    var request =
        FindDocumentRequest.newBuilder().setGrant(grant).setIndex(index).setPosition(position);
    return Optional.of(
            source.call(FormerMembersGrpc.getFindDocumentMethod(), request.build()).getFile())
        .filter(name -> !name.isEmpty())
        .flatMap(source::file)
        .map(file ->
            List.of(UnsafeByteOperations.unsafeWrap(file).substring(PictureFile.HEADER_BYTES))
                .iterator());
  }
}

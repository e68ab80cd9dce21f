package parley.frontend.archive;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.FluentIterable;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZonedDateTime;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import parley.frontend.i18n.Language;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;

/**
 * Writes one user's archive, as described in {@code design/members/account.md}. It reads the next
 * page only when the previous one is written. Use it once, on a thread that may block.
 */
public abstract sealed class Archive permits MemberArchive, FormerMemberArchive {
  static final int PAGE_SIZE = 500;

  final ArchiveSource source;
  final User profile;

  Archive(ArchiveSource source, User profile) {
    this.source = source;
    this.profile = profile;
  }

  /** Returns the user's posts. Each iteration reads them again. */
  abstract FluentIterable<Post> posts();

  /** Does the same for messages. Those of one conversation come newest first. */
  abstract FluentIterable<TalkMessage> messages();

  /** See {@link ArchiveSource#document}. */
  abstract Optional<Iterator<ByteString>> document(long index, int position);

  /** Writes the entries beside the profile, the posts, the messages and their files. */
  void writeOtherEntries(ArchiveWriter zip) throws IOException {}

  /**
   * Writes the archive, and flushes the stream. After an exception, the output lacks the ZIP
   * directory.
   *
   * @param now has the time zone for {@code index.html} and for the dates of entries
   */
  public final void writeTo(OutputStream out, ZonedDateTime now, Language language)
      throws IOException {
    try (ArchiveWriter zip = new ArchiveWriter(out, now)) {
      ArchiveFiles files = new ArchiveFiles();
      zip.json("profile.json", profile);
      if (profile.hasPicture()) {
        files.add(profile.getPicture(), 0);
      }
      if (profile.hasHeader()) {
        files.add(profile.getHeader(), 0);
      }
      writeOtherEntries(zip);
      zip.jsonArray(
          "posts.json",
          posts()
              .transform(post -> {
                files.add(
                    post.getIndex(),
                    post.getCreateTime().getSeconds(),
                    post.getPicturesList(),
                    post.getDocumentsList());
                return post;
              }));
      FluentIterable<TalkMessage> messages = messages();
      zip.jsonArray(
          "messages.json",
          messages.transform(message -> {
            files.add(
                message.getIndex(),
                message.getCreateTime().getSeconds(),
                message.getPicturesList(),
                message.getDocumentsList());
            return message;
          }));
      files.writeTo(zip, this);
      // The page comes last, because only a picture's content tells its file name.
      new ArchivePage(zip, files, language, now.getZone()).write(profile, posts(), messages);
      zip.finish();
      out.flush();
    }
  }

  /**
   * Returns the items of all pages lazily. The iterator of a {@code Stream.flatMap} would buffer a
   * whole group.
   */
  final <Q extends Message, R extends Message, T> FluentIterable<T> all(
      MethodDescriptor<Q, R> method, Q request, Function<R, List<T>> items) {
    Iterable<R> pages =
        () ->
            new AbstractIterator<R>() {
              private String token = "";
              private boolean isLast;

              @Override
              protected R computeNext() {
                if (isLast) {
                  return endOfData();
                }
                R page = source.call(method, forPage(request, token));
                token = (String) page.getField(field(page, "next_page_token"));
                isLast = token.isEmpty();
                return page;
              }
            };
    return FluentIterable.from(pages).transformAndConcat(items::apply);
  }

  @SuppressWarnings("unchecked") // A message's builder builds the same type.
  private static <Q extends Message> Q forPage(Q request, String token) {
    return (Q)
        request.toBuilder()
            .setField(field(request, "page_size"), PAGE_SIZE)
            .setField(field(request, "page_token"), token)
            .build();
  }

  private static FieldDescriptor field(Message message, String name) {
    return message.getDescriptorForType().findFieldByName(name);
  }
}

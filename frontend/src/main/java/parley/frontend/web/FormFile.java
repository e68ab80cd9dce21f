package parley.frontend.web;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.multipart.Attribute;
import io.netty.handler.codec.http.multipart.DefaultHttpDataFactory;
import io.netty.handler.codec.http.multipart.FileUpload;
import io.netty.handler.codec.http.multipart.HttpPostMultipartRequestDecoder;
import io.netty.handler.codec.http.multipart.HttpPostRequestDecoder;
import io.netty.handler.codec.http.multipart.MemoryFileUpload;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.function.BiConsumer;

/**
 * Parses a form while it arrives. It passes on the wanted files piece by piece, and each short
 * field once it is complete. Of any other file it passes on only the name. On the connection's
 * thread only.
 */
final class FormFile extends DefaultHttpDataFactory {
  /** The parser's buffer, which doubles until it holds one read, and an incomplete field. */
  static final int PARSER_BYTES = 160 << 10;

  private static final int FIELD_BYTES_MAX = 16 << 10;

  private final List<String> names;
  private final BiConsumer<String, byte[]> files;
  private final BiConsumer<String, String> fields;
  private final Queue<Attribute> incomplete = new ArrayDeque<>();
  private final HttpPostMultipartRequestDecoder decoder;

  /**
   * @param names the fields with the wanted files
   */
  FormFile(
      HttpRequest head,
      List<String> names,
      BiConsumer<String, byte[]> files,
      BiConsumer<String, String> fields) {
    super(false);
    setMaxLimit(FIELD_BYTES_MAX);
    this.names = names;
    this.files = files;
    this.fields = fields;
    if (!namesBoundary(head)) {
      throw Request.invalid("the body is no form: name its boundary in the content type");
    }
    decoder = Forms.parse(() -> new HttpPostMultipartRequestDecoder(this, head));
  }

  /** Netty's check knows the type in small letters only, although its parser takes any. */
  private static boolean namesBoundary(HttpRequest head) {
    String type = head.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
    HttpRequest small = new DefaultHttpRequest(head.protocolVersion(), head.method(), head.uri());
    small.headers().set(HttpHeaderNames.CONTENT_TYPE, type.toLowerCase(Locale.ROOT));
    return Forms.parse(() -> HttpPostRequestDecoder.isMultipart(small));
  }

  /** Parses the next part of the form. */
  void take(byte[] bytes) {
    Forms.parse(() -> decoder.offer(new DefaultHttpContent(Forms.buffer(bytes))));
    while (!incomplete.isEmpty() && incomplete.peek().isCompleted()) {
      Attribute field = incomplete.remove();
      fields.accept(field.getName(), Forms.parse(field::getValue));
      field.delete(); // The parser keeps each field.
    }
  }

  @Override
  public Attribute createAttribute(HttpRequest head, String field) {
    Attribute created = super.createAttribute(head, field);
    incomplete.add(created);
    return created;
  }

  @Override
  public Attribute createAttribute(HttpRequest head, String field, long bytes) {
    Attribute created = super.createAttribute(head, field, bytes);
    incomplete.add(created);
    return created;
  }

  @Override
  public FileUpload createFileUpload(
      HttpRequest head,
      String field,
      String filename,
      String type,
      String encoding,
      Charset charset,
      long size) {
    boolean isWanted = names.contains(field);
    if (!isWanted) {
      fields.accept(field, filename);
    }
    return new MemoryFileUpload(field, filename, type, encoding, charset, size) {
      @Override
      public void addContent(ByteBuf piece, boolean isLast) {
        // Browsers send a nameless, empty file for a field that nobody has touched.
        if (isWanted && (piece.isReadable() || !filename.isEmpty())) {
          files.accept(field, ByteBufUtil.getBytes(piece));
        }
        piece.release();
        if (isLast) {
          setCompleted();
        }
      }
    };
  }
}

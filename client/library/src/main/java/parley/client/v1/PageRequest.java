package parley.client.v1;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;

/**
 * Asks for one page of a list.
 *
 * @param size the most items that the page may have; 0 lets the cluster choose. A page may be
 *     shorter although more pages follow
 * @param token from the page before; empty for the first page
 */
public record PageRequest(int size, String token) {

  /** Asks for the first page: the newest posts, or the oldest users. */
  public static PageRequest first(int size) {
    return new PageRequest(size, "");
  }

  /** Asks for the page that begins where another one ended. */
  public PageRequest from(String nextToken) {
    return new PageRequest(size, nextToken);
  }

  /** Sets {@code page_size} and {@code page_token} in the request for a list. */
  <B extends Message.Builder> B applyTo(B request) {
    Descriptor type = request.getDescriptorForType();
    request.setField(type.findFieldByName("page_size"), size);
    request.setField(type.findFieldByName("page_token"), token);
    return request;
  }
}

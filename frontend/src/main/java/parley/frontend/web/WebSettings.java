package parley.frontend.web;

import java.net.InetAddress;
import java.util.Set;

/**
 * An operator's settings for HTTP.
 *
 * @param takesPlaintext whether clients may send passwords unencrypted over the network
 * @param proxies the other machines whose {@code X-Forwarded-*} headers count
 * @param nameBytesMax the longest user name, in bytes of UTF-8
 * @param textBytesMax the longest text of a post, in bytes of UTF-8
 */
public record WebSettings(
    boolean takesPlaintext, Set<InetAddress> proxies, int nameBytesMax, int textBytesMax) {}

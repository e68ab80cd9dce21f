package parley.frontend.mastodon.endpoints;

import com.google.common.base.Strings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.request.AppRequest;
import parley.proto.v1.Cluster.Host;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * An address that may lead to a user or a post on this cluster's page. Apps ask before they open a
 * link, and show users and posts of this cluster themselves. {@code @alice@host1} is such an
 * address, too.
 *
 * @param host the host with its port; without a port it stands for all ports
 * @param name empty in {@code /posts/4700}, which a quote links to
 * @param index the index of a post; 0 for the user
 */
record PageAddress(String host, String name, long index) {
  private static final Pattern FORM =
      Pattern.compile(
          "https?://(?<host>[^/?#]+)/(@(?<name>[\\w.-]+)|posts(?=/[1-9]))(/(?<index>[1-9]\\d{0,17}))?/?([?#].*)?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern HANDLE = Pattern.compile("@?(?<name>[\\w.-]+)@(?<host>[^\\s/@]+)");

  private static final Pattern PORT = Pattern.compile(":\\d+$");

  /** Reads a name with a host behind it; empty for any other text. */
  static Optional<PageAddress> ofHandle(String written) {
    Matcher handle = HANDLE.matcher(written.strip());
    return handle.matches()
        ? Optional.of(
            new PageAddress(handle.group("host").toLowerCase(Locale.ROOT), handle.group("name"), 0))
        : Optional.empty();
  }

  /** Reads the address of a page; empty if Parley has no page of this form. */
  static Optional<PageAddress> of(String address) {
    Matcher form = FORM.matcher(address);
    if (!form.matches()) {
      return Optional.empty();
    }
    String index = form.group("index");
    return Optional.of(
        new PageAddress(
            host(address),
            Strings.nullToEmpty(form.group("name")),
            index == null ? 0 : Long.parseLong(index)));
  }

  /**
   * Returns the host with its port. It treats the usual ports of both schemes as one, because a
   * host may be behind a proxy.
   */
  private static String host(String address) {
    String host = address.toLowerCase(Locale.ROOT).replaceFirst("^https?://([^/?#]*).*", "$1");
    return PORT.matcher(host).find() ? host.replaceFirst(":80$", ":443") : host + ":443";
  }

  private boolean isOn(String page) {
    return host(page).equals(host) || host(page).startsWith(host + ":");
  }

  /** Returns whether the address belongs to a host of this cluster. */
  private boolean isHere(AppRequest request) {
    return isOn(request.http().origin())
        || request.read().cluster().getHostsList().stream()
            .map(Host::getWebAddress)
            .anyMatch(this::isOn);
  }

  /** Finds the user or group at this address; none if it leads to a post, or elsewhere. */
  List<User> users(AppRequest request) {
    return index == 0 && isHere(request) ? request.read().findAccount(name) : List.of();
  }

  /** Finds the post at this address; none if it leads to a user, or elsewhere. */
  List<Post> posts(AppRequest request) {
    if (index == 0 || !isHere(request)) {
      return List.of();
    }
    return request.read().findPost(index).stream()
        .filter(post -> name.isEmpty() || Entities.bringer(post).equalsIgnoreCase(name))
        .toList();
  }
}

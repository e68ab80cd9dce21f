package parley.common.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.common.DomainNames;

/**
 * The settings of {@code parley.conf}. {@code zk-conf/parley.conf} shows and explains all of them,
 * with their defaults.
 *
 * @param timelinePort timeline.port: gRPC port of the timeline services
 * @param frontendPort frontend.port: public gRPC port
 * @param webPort web.port: public HTTP port; 0 for none
 * @param hostsOnly clients.from=hosts: whether only hosts and proxies may connect to the ports for
 *     clients, except those that https.listen=all opens
 * @param webPlaintext web.plaintext: whether passwords and tokens may cross the network without TLS
 * @param webProxies web.proxies: addresses of proxies on other machines. They may say in {@code
 *     X-Forwarded-*} headers who a client is, and whether it used HTTPS
 * @param webAddress web.address: the page's public address behind a proxy, without a slash at the
 *     end, or empty
 * @param httpsPort https.port: public HTTPS port. Port 80 then redirects to it. 0 for none:
 *     web.port speaks HTTPS if there is a certificate
 * @param httpsListensOnAll https.listen=all: whether HTTPS is public even on a loopback host
 * @param httpsName https.name: the domain name of all hosts, or empty
 * @param httpsAuthority https.authority: the directory of the ACME server that certifies this name
 * @param httpsAccountId https.account.id: names the operator's account at this authority, or empty
 * @param httpsAccountSecret https.account.secret: the key of this account, in base64url, or empty
 * @param tlsPort tls.port: public gRPC port with TLS
 * @param tlsCertificate tls.certificate: the file with the certificate for clients, relative to the
 *     configuration folder, or empty
 * @param tlsKey tls.key: the file with its key, or empty
 * @param push push: whether phones and browsers may subscribe to notifications
 * @param pushLocal push.local: push services that need no public address, each like {@code
 *     https://ntfy.school.lan:443}
 * @param pushContact push.contact: the operator's e-mail address or URL for push services, or empty
 * @param linkPreviews link.previews: whether this host fetches the pages that posts link to
 * @param linkPreviewsLocal link.previews.local: sites that need no public address, as in {@code
 *     pushLocal}
 * @param linkPreviewsContact link.previews.contact: how sites reach the operator; may be empty
 * @param oidc oidc.*: single sign-on
 * @param mail mail.*: email
 * @param isTrial trial: whether this is a copy of a community, which must not act outside
 * @param backup backup.*: daily backups
 * @param service service.*: the address that moves to a serving host
 * @param clips clips.*: videos and sound files
 * @param nameBytesMax name.bytes.max: longest user name, in bytes of UTF-8
 * @param textBytesMax text.bytes.max: longest text of a post, in bytes of UTF-8
 * @param picturesDayMb pictures.day.mb: megabytes that a user's pictures of one day may take on a
 *     host
 * @param batchBytesMax batch.bytes.max: largest batch for one slot
 * @param pipelineDepth pipeline.depth: the most batches in flight at once
 * @param postsUnderWayPerStream posts.under.way.per.stream: unacknowledged posts of one stream
 *     before its client must wait
 * @param bytesUnderWay bytes.under.way: unacknowledged bytes of all streams of a frontend before
 *     their clients must wait
 * @param sharePosts share.posts: posts a second that each user may make while others post, too
 * @param shareCalls share.calls: calls a second that each user may make while others call, too
 * @param sharesPerAddress shares.per.address: how many users' shares all clients of one address
 *     have together
 * @param historyPosts history.posts: older posts that a Chat shows when it opens
 * @param ownNamesOnly hw2.accounts=own: whether nobody may act as a user without a password
 * @param callWaitMs call.wait.ms: longest time that a call, or the opening of a stream, waits for a
 *     primary
 * @param callSlowMs call.slow.ms: time from which a call is logged as slow
 * @param clientAnswerMs client.answer.ms: longest time that a gRPC client may take to answer a ping
 * @param timelineMemoryMb timeline.memory.mb: heap of the timeline service, which holds all users
 *     and follows in memory; 0 for a quarter of the machine's memory
 * @param frontendMemoryMb frontend.memory.mb: heap of the frontend; 0 to derive it from the
 *     machine's memory
 * @param frontendConnectionsMax frontend.connections.max: the most client connections at one
 *     frontend; 0 for as many as its heap and its open files allow
 * @param usesC2 jvm.compiler=c2: whether frontend and timeline service use the optimizing compiler
 * @param picturesDiskFreeMb pictures.disk.free.mb: free space that pictures leave on a host's disk;
 *     0 for a tenth of the disk, and at least 10 GB
 * @param heartbeatMs heartbeat.ms: pause between two heartbeats of a primary
 * @param primarySilentMs primary.silent.ms: silence after which a replica no longer trusts its view
 *     of the primary
 * @param zooKeeperSessionMs zookeeper.session.ms: time-out of ZooKeeper sessions
 * @param probeMs liveness.probe.ms: pause between two liveness probes of a process
 * @param probesLost liveness.probes.lost: unanswered probes in a row after which a process is
 *     killed and restarted
 * @param restartPauseMaxMs restart.pause.max.ms: longest pause before the restart of a process that
 *     dies at once
 * @param formatMax format.max: the newest format of the log that this host lets the cluster use
 * @param logBytesMax log.bytes.max: size at which a log file is rotated
 * @param logFiles log.files: number of rotated log files for each process
 */
public record Settings(
    int timelinePort,
    int frontendPort,
    int webPort,
    boolean hostsOnly,
    boolean webPlaintext,
    Set<InetAddress> webProxies,
    String webAddress,
    int httpsPort,
    boolean httpsListensOnAll,
    String httpsName,
    String httpsAuthority,
    String httpsAccountId,
    Secret httpsAccountSecret,
    int tlsPort,
    String tlsCertificate,
    String tlsKey,
    boolean push,
    Set<String> pushLocal,
    String pushContact,
    boolean linkPreviews,
    Set<String> linkPreviewsLocal,
    String linkPreviewsContact,
    OidcSettings oidc,
    MailSettings mail,
    boolean isTrial,
    BackupSettings backup,
    ServiceSettings service,
    ClipSettings clips,
    int nameBytesMax,
    int textBytesMax,
    int picturesDayMb,
    int batchBytesMax,
    int pipelineDepth,
    int postsUnderWayPerStream,
    long bytesUnderWay,
    int sharePosts,
    int shareCalls,
    int sharesPerAddress,
    int historyPosts,
    boolean ownNamesOnly,
    int callWaitMs,
    int callSlowMs,
    int clientAnswerMs,
    int timelineMemoryMb,
    int frontendMemoryMb,
    int frontendConnectionsMax,
    boolean usesC2,
    int picturesDiskFreeMb,
    int heartbeatMs,
    int primarySilentMs,
    int zooKeeperSessionMs,
    int probeMs,
    int probesLost,
    int restartPauseMaxMs,
    int formatMax,
    int logBytesMax,
    int logFiles) {

  /** Stands in {@link #perHost} for a value that is not empty, but that a host does not tell. */
  public static final String HIDDEN = "(not shown)";

  /** Browsers and certificate authorities try this port first, so it is no setting. */
  public static final int HTTP_PORT = 80;

  /**
   * The smallest heap of a frontend. Its buffers for recent posts and pictures have fixed sizes.
   */
  public static final int FRONTEND_MEMORY_MB_MIN = 320;

  private static final int HTTPS_PORT = 443;

  /** The settings by which a host reaches other servers, or leads members to the original. */
  private static final Pattern IGNORED_IN_TRIAL =
      Pattern.compile("(mail|oidc)\\..*|link.previews|.*\\.command|backup.destination|web.address");

  private static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";

  /** Matches a complete domain name with a dot. No authority certifies any other name. */
  private static final Pattern DOMAIN_NAME =
      Pattern.compile(
          "(?=.{1,253}$)([a-z\\d]([a-z\\d-]{0,61}[a-z\\d])?\\.)+[a-z][a-z\\d-]*[a-z\\d]");

  /** Matches 32 bytes or more in base64url, which the algorithm HS256 needs. */
  private static final Pattern ACCOUNT_SECRET = Pattern.compile("[\\w-]{43,}=*");

  /** Matches names that do not exist in public: for tests, examples and private networks. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(.*\\.)?(test|example|invalid|localhost|local|internal|arpa|example\\.(com|net|org))");

  /** Matches a service with a port. It speaks HTTPS unless its scheme says otherwise. */
  private static final Pattern SERVICE =
      Pattern.compile("(https?://)?([a-z\\d._-]+|\\[[\\da-f:.]+]):(?<port>[1-9]\\d{0,4})");

  private static final Pattern CONTACT =
      Pattern.compile("(https?://|[\\w.+-]{1,64}@)[!-~&&[^()\\\\]]{3,200}");

  private static final Pattern ORIGIN =
      Pattern.compile(
          "(?<origin>https?://([a-z\\d.-]+|\\[[\\da-f:.]+])(:(?<port>[1-9]\\d{0,4}))?)/?");

  /** Returns the settings of an empty {@code parley.conf}. */
  public static Settings defaults() {
    try {
      return read(KeyValueFile.empty(Path.of("parley.conf")));
    } catch (ConfigException e) {
      throw new AssertionError("the defaults contradict each other", e);
    }
  }

  static Settings read(KeyValueFile given) throws ConfigException {
    boolean isTrial = new Keys(given).word("trial", "no", "yes").equals("yes");
    KeyValueFile file = isTrial ? given.without(IGNORED_IN_TRIAL) : given;
    Keys keys = new Keys(file);
    String httpsName = keys.text("https.name").toLowerCase(Locale.ROOT);
    int givenPort = keys.number("https.port", 0, 0, 65_535);
    int httpsPort = givenPort == 0 && !httpsName.isEmpty() ? HTTPS_PORT : givenPort;
    String webAddress = keys.origin("web.address");
    String origin =
        webAddress.isEmpty() && !httpsName.isEmpty()
            ? httpsOrigin(httpsName, httpsPort)
            : webAddress;
    Settings settings =
        new Settings(
            keys.number("timeline.port", 3056, 1, 65_535),
            keys.number("frontend.port", 3055, 1, 65_535),
            keys.number("web.port", 8055, 0, 65_535),
            keys.word("clients.from", "anywhere", "hosts").equals("hosts"),
            keys.word("web.plaintext", "no", "yes").equals("yes"),
            keys.addresses("web.proxies"),
            webAddress,
            httpsPort,
            keys.word("https.listen", "auto", "all").equals("all"),
            httpsName,
            keys.text("https.authority", LETS_ENCRYPT),
            keys.text("https.account.id"),
            new Secret(keys.text("https.account.secret")),
            keys.number("tls.port", 3_057, 1, 65_535),
            keys.text("tls.certificate"),
            keys.text("tls.key"),
            keys.word("push", "yes", "no").equals("yes") && !isTrial,
            keys.services("push.local"),
            keys.text("push.contact"),
            keys.word("link.previews", "no", "yes").equals("yes"),
            keys.services("link.previews.local"),
            keys.contact("link.previews.contact"),
            OidcSettings.read(keys, file),
            MailSettings.read(keys, origin),
            keys.word("trial", "no", "yes").equals("yes"),
            BackupSettings.read(keys, file),
            ServiceSettings.read(keys, file),
            ClipSettings.read(keys),
            keys.number("name.bytes.max", 64, 1, 1_024),
            keys.number("text.bytes.max", 4_096, 1, 65_536),
            keys.number("pictures.day.mb", 100, 1, 1 << 20),
            keys.number("batch.bytes.max", 262_144, 4_096, 1_000_000),
            keys.number("pipeline.depth", 8, 1, 64),
            keys.number("posts.under.way.per.stream", 1_024, 1, 100_000),
            keys.bytes("bytes.under.way", 67_108_864, 1_048_576, 1L << 40),
            keys.number("share.posts", 500, 1, 100_000),
            keys.number("share.calls", 200, 1, 100_000),
            keys.number("shares.per.address", 20, 1, 10_000),
            keys.number("history.posts", 20, 0, 500),
            keys.word("hw2.accounts", "open", "own").equals("own"),
            keys.number("call.wait.ms", 60_000, 1_000, 3_600_000),
            keys.number("call.slow.ms", 500, 10, 3_600_000),
            keys.number("client.answer.ms", 5_000, 1_000, 3_600_000),
            keys.number("timeline.memory.mb", 0, 0, 1 << 20),
            keys.number("frontend.memory.mb", 0, 0, 1 << 20),
            keys.number("frontend.connections.max", 0, 0, 10_000_000),
            keys.word("jvm.compiler", "c2", "c1").equals("c2"),
            keys.number("pictures.disk.free.mb", 0, 0, Integer.MAX_VALUE),
            keys.number("heartbeat.ms", 200, 20, 10_000),
            keys.number("primary.silent.ms", 1_000, 100, 60_000),
            keys.number("zookeeper.session.ms", 1_600, 500, 60_000),
            keys.number("liveness.probe.ms", 1_000, 100, 60_000),
            keys.number("liveness.probes.lost", 5, 2, 100),
            keys.number("restart.pause.max.ms", 10_000, 1_000, 600_000),
            keys.atMost("format.max", "newest"),
            keys.number("log.bytes.max", 10_485_760, 65_536, 1 << 30),
            keys.number("log.files", 5, 1, 20));
    keys.refuseOthers();
    settings.refuseContradictions(file);
    return settings;
  }

  /**
   * Returns the settings that may differ between hosts, in the syntax of the file. A value that may
   * contain credentials is {@link #HIDDEN} unless it is empty.
   */
  public Map<String, String> perHost() {
    return Map.ofEntries(
        Map.entry("backup.folder", backup.folder()),
        Map.entry("backup.days", Integer.toString(backup.days())),
        Map.entry("backup.command", backup.command().isEmpty() ? "" : HIDDEN),
        Map.entry("backup.increment.seconds", Integer.toString(backup.incrementSeconds())),
        Map.entry("backup.destination", backup.destination().isEmpty() ? "" : HIDDEN),
        Map.entry("backup.check", backup.checks() ? "yes" : "no"),
        Map.entry("clips", clips.mode().word()),
        Map.entry("timeline.memory.mb", Integer.toString(timelineMemoryMb)),
        Map.entry("frontend.memory.mb", Integer.toString(frontendMemoryMb)),
        Map.entry("frontend.connections.max", Integer.toString(frontendConnectionsMax)),
        Map.entry("pictures.disk.free.mb", Integer.toString(picturesDiskFreeMb)),
        Map.entry("jvm.compiler", usesC2 ? "c2" : "c1"),
        Map.entry(
            "format.max", formatMax == Integer.MAX_VALUE ? "newest" : Integer.toString(formatMax)),
        Map.entry("log.bytes.max", Integer.toString(logBytesMax)),
        Map.entry("log.files", Integer.toString(logFiles)),
        Map.entry("liveness.probe.ms", Integer.toString(probeMs)),
        Map.entry("liveness.probes.lost", Integer.toString(probesLost)),
        Map.entry("restart.pause.max.ms", Integer.toString(restartPauseMaxMs)));
  }

  /** Returns the settings that clients need, in the syntax of the file. They include no secret. */
  String publicLines() {
    return "frontend.port="
        + frontendPort
        + "\ntls.port="
        + tlsPort
        + "\ntimeline.port="
        + timelinePort
        + "\nweb.port="
        + webPort
        + "\nzookeeper.session.ms="
        + zooKeeperSessionMs
        + "\n";
  }

  /** Tells whether every machine may connect to a port for clients. */
  public boolean isForEverybody(int port) {
    return !hostsOnly
        || (httpsListensOnAll && hasHttps() && (port == tlsPort || httpsPorts().contains(port)));
  }

  /** Returns the address at which a host opens one of the {@link #httpsPorts}. */
  public InetSocketAddress httpsSocket(Host host, int port) {
    return httpsListensOnAll ? new InetSocketAddress(port) : host.forEverybody(port);
  }

  /** Returns the disk space that users' files leave free. */
  public long diskReserveBytes() {
    return 1_000_000L * picturesDiskFreeMb;
  }

  /** Tells whether clients may use TLS. */
  public boolean hasTls() {
    return !tlsCertificate.isEmpty() || !httpsName.isEmpty();
  }

  /** Tells whether HTTPS has a port of its own. Port 80 then redirects to it. */
  public boolean hasHttps() {
    return httpsPort != 0;
  }

  /** Tells whether hosts request their certificates by themselves. */
  public boolean asksAuthority() {
    return !httpsName.isEmpty() && tlsCertificate.isEmpty();
  }

  /** Returns the public ports for HTTP and HTTPS other than {@code web.port}. */
  public List<Integer> httpsPorts() {
    return hasHttps() ? List.of(httpsPort, HTTP_PORT) : List.of();
  }

  /**
   * Returns the address of a host's page, such as {@code https://talk.example.org}.
   *
   * @param address the host's address. With {@code https.name}, all hosts have that name instead
   * @return empty if the host has no page
   */
  public Optional<String> page(String address) {
    if (hasHttps()) {
      return Optional.of(httpsAddress(address));
    }
    String scheme = hasTls() ? "https" : "http";
    return webPort == 0
        ? Optional.empty()
        : Optional.of("%s://%s:%d".formatted(scheme, address, webPort));
  }

  /** Returns the address of a host's page that people should use: the proxy's, if there is one. */
  public Optional<String> publicPage(String address) {
    return page(address).map(own -> webAddress.isEmpty() ? own : webAddress);
  }

  /**
   * Returns the domain name that all hosts share, if browsers allow passkeys there; otherwise an
   * empty text. They need HTTPS or {@code localhost}, and accept no IP address.
   */
  public String passkeyDomain() {
    String name = webAddress.isEmpty() ? httpsName : webAddress.replaceAll("^\\w+://|:\\d+$", "");
    boolean isSecure = !webAddress.startsWith("http:") || name.equals("localhost");
    return isSecure && !name.matches("[\\d.]*|\\[.*") ? name : "";
  }

  /** Returns the HTTPS address to which other ports of this address redirect. */
  public String httpsAddress(String address) {
    return httpsOrigin(httpsName.isEmpty() ? address : httpsName, httpsPort);
  }

  private static String httpsOrigin(String name, int port) {
    return "https://" + name + (port == HTTPS_PORT ? "" : ":" + port);
  }

  private void refuseContradictions(KeyValueFile file) throws ConfigException {
    if (Stream.of(timelinePort, frontendPort, webPort, tlsPort).distinct().count() < 4) {
      throw new ConfigException(
          "%s: timeline.port=%d, frontend.port=%d, web.port=%d and tls.port=%d must differ; give each its own port."
              .formatted(file.path(), timelinePort, frontendPort, webPort, tlsPort));
    }
    if (tlsCertificate.isEmpty() != tlsKey.isEmpty()) {
      throw new ConfigException(
          "%s: tls.certificate=%s and tls.key=%s belong together; give both files, or none."
              .formatted(file.path(), tlsCertificate, tlsKey));
    }
    refuseWrongHttps(file);
    oidc.refuseContradictions(file);
    mail.refuseContradictions(file);
    if (mail.isOn() && webPort == 0 && !hasHttps()) {
      throw file.wrong(
          "web.port", "leaves no page for the links in mails; give a port, or remove mail.server.");
    }
    if (frontendMemoryMb != 0 && frontendMemoryMb < FRONTEND_MEMORY_MB_MIN) {
      throw file.wrong(
          "frontend.memory.mb",
          "is too small; give at least %d, or 0 to derive it from the machine's memory."
              .formatted(FRONTEND_MEMORY_MB_MIN));
    }
    // A batch must have room for one post with its name and the other fields of its entry.
    if (batchBytesMax < textBytesMax + nameBytesMax + 256) {
      throw new ConfigException(
          "%s: batch.bytes.max=%d is too small for one post; give at least text.bytes.max + name.bytes.max + 256 = %d."
              .formatted(file.path(), batchBytesMax, textBytesMax + nameBytesMax + 256));
    }
    if (primarySilentMs < 2 * heartbeatMs) {
      throw new ConfigException(
          "%s: primary.silent.ms=%d must be at least two heartbeats; give %d or more, or lower heartbeat.ms."
              .formatted(file.path(), primarySilentMs, 2 * heartbeatMs));
    }
  }

  private void refuseWrongHttps(KeyValueFile file) throws ConfigException {
    List<Integer> others = List.of(timelinePort, frontendPort, webPort, tlsPort);
    if (hasHttps() && (httpsPort == HTTP_PORT || !Collections.disjoint(others, httpsPorts()))) {
      throw new ConfigException(
          "%s: HTTPS takes https.port=%d and port 80; timeline.port=%d, frontend.port=%d, web.port=%d and tls.port=%d must be others."
              .formatted(file.path(), httpsPort, timelinePort, frontendPort, webPort, tlsPort));
    }
    if (hasHttps() && !hasTls()) {
      throw file.wrong(
          "https.port",
          "needs a certificate; give https.name, and hosts get one by themselves, or"
              + " tls.certificate and tls.key.");
    }
    if (!httpsName.isEmpty() && !DOMAIN_NAME.matcher(httpsName).matches()) {
      throw file.wrong(
          "https.name",
          "is no domain name; write it like %s, without https:// and without a port."
              .formatted(
                  DomainNames.toAscii(httpsName)
                      .filter(DOMAIN_NAME.asMatchPredicate())
                      .orElse("talk.example.org")));
    }
    if (!httpsAuthority.matches("https://[\\w.-]+(:\\d+)?/[\\w./?=&~-]*")) {
      throw file.wrong(
          "https.authority", "is no address of an ACME server; write it like " + LETS_ENCRYPT);
    }
    if (httpsAccountId.isEmpty() != httpsAccountSecret.isEmpty()) {
      throw new ConfigException(
          "%s: https.account.id and https.account.secret belong together; give both as the authority shows them, or none."
              .formatted(file.path()));
    }
    if (!httpsAccountSecret.isEmpty()
        && !ACCOUNT_SECRET.matcher(httpsAccountSecret.text()).matches()) {
      throw file.wrong(
          "https.account.secret",
          "is no key of an account; copy the whole HMAC key that the authority shows.");
    }
    if (asksAuthority()
        && httpsAuthority.equals(LETS_ENCRYPT)
        && RESERVED.matcher(httpsName).matches()) {
      throw file.wrong(
          "https.name",
          "leads nowhere in public, so nobody certifies it; give tls.certificate and tls.key, or"
              + " name an authority of your own in https.authority.");
    }
  }

  /**
   * Reads settings, and remembers their keys. So a mistyped key in the file is refused, not
   * ignored.
   */
  static final class Keys {
    private final KeyValueFile file;
    private final Set<String> known = new TreeSet<>();

    Keys(KeyValueFile file) {
      this.file = file;
    }

    int number(String key, int absent, int min, int max) throws ConfigException {
      return (int) bytes(key, absent, min, max);
    }

    /** Returns one of some words; the first one if the key is missing. */
    String word(String key, String... words) throws ConfigException {
      known.add(key);
      String value = file.values().getOrDefault(key, words[0]).toLowerCase(Locale.ROOT);
      if (!List.of(words).contains(value)) {
        throw file.wrong(key, "is not possible; write " + String.join(" or ", words) + ".");
      }
      return value;
    }

    /** Returns a limit. There is none if the key is missing or has this word. */
    int atMost(String key, String none) throws ConfigException {
      known.add(key);
      return file.values().getOrDefault(key, none).equals(none)
          ? Integer.MAX_VALUE
          : (int) file.number(key, 0, 0, Integer.MAX_VALUE);
    }

    long bytes(String key, long absent, long min, long max) throws ConfigException {
      known.add(key);
      return file.number(key, absent, min, max);
    }

    /** Returns any text; empty if the key is missing. */
    String text(String key) {
      return text(key, "");
    }

    String text(String key, String absent) {
      known.add(key);
      return file.values().getOrDefault(key, absent);
    }

    /** Returns addresses, which commas separate; none if the key is missing. */
    Set<InetAddress> addresses(String key) throws ConfigException {
      Set<InetAddress> addresses = new LinkedHashSet<>();
      for (String each : text(key).split(",")) {
        String address = each.strip();
        if (address.isEmpty()) {
          continue;
        }
        try {
          // Refuse names, because Java would look them up and wait for the answer.
          if (!address.matches("\\d+(\\.\\d+){3}|[\\da-fA-F:.]*:[\\da-fA-F:.]*")) {
            throw new UnknownHostException(address);
          }
          addresses.add(InetAddress.getByName(address));
        } catch (UnknownHostException e) {
          throw file.wrong(
              key, "names '%s', which is no IP address; give 10.0.0.9,…".formatted(address));
        }
      }
      return Collections.unmodifiableSet(addresses);
    }

    /** Returns a scheme with a host and an optional port; empty if the key is missing. */
    String origin(String key) throws ConfigException {
      String value = text(key).toLowerCase(Locale.ROOT);
      if (value.isEmpty()) {
        return "";
      }
      Matcher parts = ORIGIN.matcher(value);
      if (!parts.matches()
          || parts.group("port") != null && Integer.parseInt(parts.group("port")) > 65_535) {
        throw file.wrong(
            key,
            "is not the address of a site; write it like https://talk.example.org, in ASCII and"
                + " without a path.");
      }
      return parts.group("origin");
    }

    /** Returns an email address or a URL that fits into an HTTP header's comment; may be empty. */
    String contact(String key) throws ConfigException {
      String value = text(key);
      if (!value.isEmpty() && !CONTACT.matcher(value).matches()) {
        throw file.wrong(
            key, "is no email address or URL in ASCII; write it like it@school.example.");
      }
      return value;
    }

    /** Returns services, which commas separate, each with its scheme and its port. */
    Set<String> services(String key) throws ConfigException {
      Set<String> services = new LinkedHashSet<>();
      for (String each : text(key).split(",")) {
        String service = each.strip().toLowerCase(Locale.ROOT);
        Matcher parts = SERVICE.matcher(service);
        if (parts.matches() && Integer.parseInt(parts.group("port")) <= 65_535) {
          services.add(service.contains("://") ? service : "https://" + service);
        } else if (!service.isEmpty()) {
          throw file.wrong(
              key,
              "names '%s', which is no host with a port; give ntfy.school.lan:443,…"
                  .formatted(each.strip()));
        }
      }
      return Collections.unmodifiableSet(services);
    }

    void refuseOthers() throws ConfigException {
      for (Map.Entry<String, String> entry : file.values().entrySet()) {
        if (!known.contains(entry.getKey())) {
          throw file.wrong(
              entry.getKey(),
              "is not a setting; remove the line or use one of: " + String.join(", ", known) + ".");
        }
      }
    }
  }
}

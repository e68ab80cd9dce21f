package parley.common.config;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import parley.common.terminal.Utf8Input;

/**
 * Says where copies of backups go, and how to get access. Immutable.
 *
 * @param place an absolute path, or a repository in restic's syntax. It may contain a password
 * @param credentials environment variables for restic
 */
public record DestinationAddress(String place, Map<String, String> credentials) {
  public static final String SYNTAX =
      "an absolute path, or a restic repository such as sftp:USER@HOST:PATH, s3:URL or local:/PATH";
  public static final String PASSWORD = "RESTIC_PASSWORD";

  /** The variable with the path of a certificate authority's file. */
  public static final String AUTHORITY = "RESTIC_CACERT";

  /** The file in the configuration folder that stores the credentials. */
  public static final String SECRETS_FILE = "backup.secrets";

  /** The file in the configuration folder with the private key for SFTP. */
  public static final String SSH_KEY_FILE = "backup.ssh-key";

  /** The file that tells a plain destination from an empty mount point. */
  public static final String MARKER_FILE = "parley-destination.txt";

  private static final String REPOSITORY = "RESTIC_REPOSITORY";
  private static final String SSH_SERVER = "(?:\\w[\\w.-]*@)?\\w[\\w.-]*";
  private static final Pattern PLACE =
      Pattern.compile(
          "(?:(?:local:)?/|sftp:(?<server>%1$s):|sftp:(?<url>//%1$s(?::\\d+)?)/|(?:s3|rest|b2|azure|gs|swift):)[^\\p{Cntrl}\\\\]+"
              .formatted(SSH_SERVER));
  private static final Pattern CREDENTIAL =
      Pattern.compile(PASSWORD + "|" + AUTHORITY + "|(RESTIC_REST|AWS|B2|AZURE|GOOGLE|OS|ST)_\\w+");

  /** Keeps only the variables that are credentials of restic. */
  public DestinationAddress {
    credentials =
        credentials.entrySet().stream()
            .filter(variable ->
                CREDENTIAL.matcher(variable.getKey()).matches() && !variable.getValue().isEmpty())
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns whether a text has the {@link #SYNTAX}. */
  public static boolean isValid(String place) {
    return PLACE.matcher(place).matches();
  }

  /** Returns a place with the credentials of a configuration folder, which may have none. */
  public static DestinationAddress load(String place, Path conf) throws IOException {
    Properties stored = new Properties();
    if (Files.exists(conf.resolve(SECRETS_FILE))) {
      stored.load(new StringReader(Utf8Input.text(conf.resolve(SECRETS_FILE))));
    }
    return new DestinationAddress(
        place,
        stored.stringPropertyNames().stream()
            .collect(Collectors.toMap(name -> name, stored::getProperty)));
  }

  /** Reads what {@link #environment} returns. */
  public static DestinationAddress of(Map<String, String> environment) {
    return new DestinationAddress(environment.getOrDefault(REPOSITORY, ""), environment);
  }

  /** Returns the content of {@link #SECRETS_FILE}. */
  public byte[] secrets() throws IOException {
    Properties values = new Properties();
    values.putAll(credentials);
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    values.store(text, "The credentials for backup.destination.");
    return text.toByteArray();
  }

  /** Returns this address with further or newer credentials. */
  public DestinationAddress with(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(credentials);
    all.putAll(new DestinationAddress(place, more).credentials);
    return new DestinationAddress(place, all);
  }

  /** Returns the variables for a child process. Other users could read its arguments. */
  public Map<String, String> environment() {
    Map<String, String> all = new HashMap<>(credentials);
    all.put(REPOSITORY, place);
    return all;
  }

  /** Returns whether it is a restic repository, and not a plain folder. */
  public boolean isEncrypted() {
    return !place.startsWith("/");
  }

  /** Returns the folder on this machine, unless the destination is a server. */
  public Optional<Path> localPath() {
    return Optional.of(place.replaceFirst("^local:", ""))
        .filter(path -> path.startsWith("/"))
        .map(Path::of);
  }

  /** Returns what a prepared destination on this machine holds while its disk is mounted. */
  public Optional<Path> localMarker() {
    return localPath().map(path -> path.resolve(isEncrypted() ? "keys" : MARKER_FILE));
  }

  /** Returns the server as an argument of ssh, if the destination uses SFTP. */
  public Optional<String> sshServer() {
    Matcher parts = PLACE.matcher(place);
    return parts.matches()
        ? Optional.ofNullable(parts.group("server"))
            .or(() -> Optional.ofNullable(parts.group("url")).map("ssh:"::concat))
        : Optional.empty();
  }

  /** Returns the place without a password. */
  @Override
  public String toString() {
    return place.replaceFirst("(//[^/:@]*):[^/]*@", "$1:***@");
  }
}

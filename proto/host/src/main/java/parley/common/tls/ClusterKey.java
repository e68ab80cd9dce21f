package parley.common.tls;

import com.google.common.hash.Hashing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;

/**
 * The key of a cluster, by which its hosts recognize each other. It is a certificate authority in
 * {@code cluster.p12} beside {@code zoo.cfg}. Each process of a host signs a certificate for
 * itself, and keeps that only in memory.
 *
 * <p>While the key changes, its successor is in {@code cluster-next.p12}, together with a
 * cross-certificate that the old key has signed. A host with both files therefore works with hosts
 * that have only the old key, and with hosts that have only the new one.
 *
 * <p>Any program that can read a file can join the cluster as a host. So only its owner may read
 * it, and this class refuses a file that others can read. The password inside is a constant,
 * because the format requires one. Immutable.
 */
public final class ClusterKey {
  private static final String FILE = ClusterConfig.KEY_FILE;
  private static final String NEXT_FILE = "cluster-next.p12";
  private static final char[] PASSWORD = "parley".toCharArray();
  private static final String ENTRY = "cluster";
  private static final String CROSS_ENTRY = "cross-certificate";
  private static final Set<PosixFilePermission> OWN =
      EnumSet.of(
          PosixFilePermission.OWNER_READ,
          PosixFilePermission.OWNER_WRITE,
          PosixFilePermission.OWNER_EXECUTE);

  private final X509Certificate authority;
  private final PrivateKey key;

  /** This authority as its predecessor has signed it; empty for a cluster's first key. */
  private final Optional<X509Certificate> cross;

  private ClusterKey(X509Certificate authority, PrivateKey key, Optional<X509Certificate> cross) {
    this.authority = authority;
    this.key = key;
    this.cross = cross;
  }

  /** Returns the path of the key in a configuration folder. */
  public static Path file(Path conf) {
    return conf.resolve(FILE);
  }

  /**
   * Returns the folder with a host's key. That is the configuration folder, unless {@link #provide}
   * could not write there.
   */
  public static Path folder(Path conf, HostFolder host) {
    return Files.exists(file(host.path())) ? host.path() : conf;
  }

  /**
   * Gives a stopped single host a key, unless the configuration has one. If this user cannot write
   * the configuration, the key is in the host's folder until it is no longer needed there.
   */
  public static void provide(ClusterConfig config, HostFolder host) throws IOException {
    Path conf = config.folder();
    if (config.hosts().size() > 1 || Files.exists(file(conf), LinkOption.NOFOLLOW_LINKS)) {
      Files.deleteIfExists(file(host.path()));
    } else if (Files.notExists(file(host.path()))) {
      make(Files.isWritable(conf) ? conf : host.path());
    }
  }

  /** Returns the path of the key's successor, which exists only while the key changes. */
  public static Path nextFile(Path conf) {
    return conf.resolve(NEXT_FILE);
  }

  /**
   * Creates a new key in a configuration folder.
   *
   * @return the file, which only its owner can read
   * @throws java.nio.file.FileAlreadyExistsException if there is a key already; it is never
   *     replaced
   * @throws IOException if the folder can't be written
   */
  public static Path make(Path conf) throws IOException {
    // A crash must not leave half a key, with which the host would never start.
    Path unfinished = conf.resolve("." + FILE + "~");
    Files.deleteIfExists(unfinished);
    try {
      draw(Optional.empty()).write(unfinished);
      sync(unfinished);
      Files.move(unfinished, file(conf));
      sync(conf);
    } finally {
      Files.deleteIfExists(unfinished);
    }
    return file(conf);
  }

  /**
   * Creates a successor of this key in its folder, for the owner of this key's file. It replaces
   * any other successor there. If this is interrupted, the folder has no new one.
   *
   * @throws IOException if the folder can't be written
   */
  public void makeNext(Path conf) throws IOException {
    Path unfinished = conf.resolve(NEXT_FILE + "~");
    Files.deleteIfExists(unfinished);
    draw(Optional.of(this)).write(unfinished);
    Files.setOwner(unfinished, Files.getOwner(file(conf)));
    replace(unfinished, nextFile(conf));
  }

  /**
   * Replaces the key of a folder with its successor, atomically.
   *
   * @throws IOException if there is no successor, or the folder can't be written
   */
  public static void switchToNext(Path conf) throws IOException {
    replace(nextFile(conf), file(conf));
  }

  /**
   * Reads the key of a configuration folder.
   *
   * @return empty if there is none
   * @throws ConfigException if others can read the file, or if it is damaged
   */
  public static Optional<ClusterKey> of(Path conf) throws ConfigException {
    return read(file(conf));
  }

  /**
   * Reads the successor of this key.
   *
   * @return empty if there is none, or if the file is a copy of this key
   * @throws ConfigException as {@link #of}, or if the file was made for another key. So a leftover
   *     of an earlier change cannot bring a retired key back
   */
  public Optional<ClusterKey> next(Path conf) throws ConfigException {
    Optional<ClusterKey> next = read(nextFile(conf)).filter(found -> !found.isSameAs(this));
    if (next.isPresent() && !next.get().succeeds(this)) {
      throw new ConfigException(
          "%s: it was not made for the %s beside it; delete it.".formatted(nextFile(conf), FILE));
    }
    return next;
  }

  /** Tells whether both are copies of one key. */
  public boolean isSameAs(ClusterKey other) {
    return authority.equals(other.authority);
  }

  /** Tells whether the other key has made this one with {@link #makeNext}. */
  public boolean succeeds(ClusterKey other) {
    if (cross.isEmpty() || !cross.get().getPublicKey().equals(authority.getPublicKey())) {
      return false;
    }
    try {
      cross.get().verify(other.authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException signedByAnother) {
      return false;
    }
  }

  /** Returns a secret for one purpose, which every holder of this key can compute, and no other. */
  public String derive(String purpose) {
    // The number is the same in each Java, unlike the key's encoding.
    byte[] number = ((ECPrivateKey) key).getS().toByteArray();
    return Hashing.hmacSha256(number).hashString(purpose, StandardCharsets.UTF_8).toString();
  }

  /**
   * Signs a certificate for a process of a host. Only this process ever has its private key.
   *
   * @param host a name such as {@code host1}; people see it in the certificate
   */
  public HostCertificate sign(String host) {
    return sign(host, List.of(), List.of(authority));
  }

  /** Signs a certificate that is valid under this key and under its successor, and accepts both. */
  public HostCertificate signWith(ClusterKey next, String host) {
    return next.sign(host, List.of(next.cross.orElseThrow()), List.of(authority, next.authority));
  }

  private HostCertificate sign(
      String host, List<X509Certificate> issuers, List<X509Certificate> trusted) {
    try {
      KeyPair keys = newKeys();
      X509Certificate own = Certificate.ofHost(keys.getPublic(), host, authority, key);
      X509Certificate[] chain =
          Stream.concat(Stream.of(own), issuers.stream()).toArray(X509Certificate[]::new);
      return HostCertificate.of(store(keys.getPrivate(), chain), PASSWORD, trusted);
    } catch (GeneralSecurityException | IOException e) {
      throw missing(e);
    }
  }

  private static ClusterKey draw(Optional<ClusterKey> predecessor) {
    byte[] random = new byte[4];
    new SecureRandom().nextBytes(random);
    try {
      KeyPair keys = newKeys();
      X509Certificate authority =
          Certificate.ofAuthority(keys, "Parley cluster " + HexFormat.of().formatHex(random));
      Optional<X509Certificate> cross = Optional.empty();
      if (predecessor.isPresent()) {
        ClusterKey old = predecessor.get();
        cross = Optional.of(Certificate.ofSuccessor(authority, old.authority, old.key));
      }
      return new ClusterKey(authority, keys.getPrivate(), cross);
    } catch (GeneralSecurityException e) {
      throw missing(e);
    }
  }

  private void write(Path file) throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    try {
      KeyStore store = store(key, authority);
      if (cross.isPresent()) {
        store.setCertificateEntry(CROSS_ENTRY, cross.get());
      }
      store.store(content, PASSWORD);
    } catch (GeneralSecurityException e) {
      throw missing(e);
    }
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(file, content.toByteArray(), StandardOpenOption.WRITE);
  }

  /** Syncs before and after, so that a power failure neither damages the key nor undoes this. */
  private static void replace(Path source, Path target) throws IOException {
    sync(source);
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    sync(target.toAbsolutePath().getParent());
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  private static Optional<ClusterKey> read(Path file) throws ConfigException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      if (!OWN.containsAll(Files.getPosixFilePermissions(file))) {
        throw new ConfigException(
            file
                + ": others can read it, and could be hosts of this cluster; type chmod 600 "
                + file);
      }
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(in, PASSWORD);
      if (store.getCertificate(ENTRY) instanceof X509Certificate authority
          && store.getKey(ENTRY, PASSWORD) instanceof PrivateKey key) {
        X509Certificate cross = (X509Certificate) store.getCertificate(CROSS_ENTRY);
        return Optional.of(new ClusterKey(authority, key, Optional.ofNullable(cross)));
      }
      throw new ConfigException(
          file + ": no key of a cluster; copy the one that scripts/parley certs has made.");
    } catch (IOException | GeneralSecurityException e) {
      throw new ConfigException(
          "%s: cannot be read (%s); copy the one that scripts/parley certs has made, for the user that runs Parley."
              .formatted(file, e.getMessage()));
    }
  }

  private static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  private static KeyStore store(PrivateKey key, X509Certificate... chain)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(ENTRY, key, PASSWORD, chain);
    return store;
  }

  private static IllegalStateException missing(Exception why) {
    return new IllegalStateException("every Java has these algorithms, but not this one", why);
  }
}

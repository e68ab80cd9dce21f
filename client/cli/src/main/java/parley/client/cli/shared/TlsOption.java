package parley.client.cli.shared;

import java.io.IOException;
import java.nio.file.Path;
import parley.client.Trust;
import parley.common.FileProblem;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for TLS with frontends, and for the trusted authorities. */
public final class TlsOption {

  @Option(
      names = "--tls",
      description =
          "Use TLS (default port 3057). This machine must trust the frontends' certificates, and"
              + " --server must use the names in them.")
  private boolean tls;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      converter = Authorities.class,
      description = "Use TLS, and trust the certificate authorities in this file (PEM or DER).")
  private Trust authorities;

  @Option(
      names = "--plaintext",
      description =
          "Without TLS, send passwords and tokens to other machines, where anyone on the network"
              + " can read them. The hosts need web.plaintext=yes.")
  private boolean plaintext;

  /** Tells whether the command uses TLS. */
  boolean isGiven() {
    return tls || authorities != null;
  }

  /** Returns the default port of frontends for this command. */
  public int port() {
    return trust().defaultPort();
  }

  /** Decides which servers are accepted as frontends. */
  public Trust trust() {
    if (authorities != null) {
      return authorities;
    }
    if (tls) {
      return Trust.ofThisMachine();
    }
    return plaintext ? Trust.THE_NETWORK : Trust.ANYBODY;
  }

  /** Reads the file. */
  static final class Authorities implements ITypeConverter<Trust> {
    @Override
    public Trust convert(String file) {
      try {
        return Trust.in(Path.of(file));
      } catch (IOException e) {
        throw new TypeConversionException(FileProblem.words(e));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}

package parley.frontend.https;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.security.auth.x500.X500Principal;
import org.shredzone.acme4j.toolbox.JSON;
import parley.common.tls.Der;

/**
 * A server that speaks ACME as far as hosts need it, and whose failures a test directs. It proves
 * nothing, but refuses what comes too early. One order is under way at a time.
 */
final class AcmeServer implements AutoCloseable {
  static final String ACCOUNT = "kid-1";
  static final byte[] ACCOUNT_KEY = "a key that only the operator has".getBytes(UTF_8);

  private static final DateTimeFormatter SHORT_TIME =
      DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

  /** Begins each public key of the curve P-256. */
  private static final String KEY_OF_P256 = "3059301306072a8648ce3d020106082a8648ce3d030107034200";

  private static final int KEY_BYTES = 91;
  private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("06082a8648ce3d040302");
  private static final byte[] ISSUER_KEY = HexFormat.of().parseHex("0603551d23");
  private static final byte[] ISSUER_KEY_ID = {-1, 0, 62, 63, 1};

  private final HttpServer server;
  private final KeyPair keys = KeyFile.create();
  private final List<String> requests = new ArrayList<>();

  /** Whether accounts need the operator's key, and whether this host has one. */
  boolean bindsAccounts;

  private boolean hasAccount;

  /** The state of the order, which moves on with each look at it. */
  String order = "none";

  /** The header of each answer about the order; null for none. */
  String retryAfter;

  /** The path whose next request is carried out, but not answered. */
  String losesAnswerTo = "";

  /** Whether answers stop after their first byte. */
  boolean stalls;

  /** The answer to all requests instead of what they ask for: status, type and body. */
  String[] instead = {};

  /** When certificates should be renewed, in hours from now on. */
  int renewalHours = 1_000;

  private X509Certificate issued;

  AcmeServer() throws IOException, GeneralSecurityException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  URI directory() {
    return URI.create(address("/directory"));
  }

  private String address(String path) {
    return "http://127.0.0.1:%d%s".formatted(server.getAddress().getPort(), path);
  }

  /** Returns how often something was requested. */
  synchronized int requests(String path) {
    return (int) requests.stream().filter(path::equals).count();
  }

  private synchronized void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    requests.add(path);
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    exchange.getResponseHeaders().set("Replay-Nonce", "nonce");
    if (retryAfter != null) {
      exchange.getResponseHeaders().set("Retry-After", retryAfter);
    }
    try {
      if (stalls) {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, 100);
        exchange.getResponseBody().write('{');
        exchange.getResponseBody().flush();
      } else if (instead.length > 0) {
        answer(exchange, Integer.parseInt(instead[0]), instead[1], instead[2]);
      } else if (body.isEmpty()) {
        answer(exchange, path);
      } else {
        JSON request = JSON.parse(body);
        answer(exchange, path, text(request, "payload"));
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String text(JSON signed, String part) {
    return new String(Base64.getUrlDecoder().decode(signed.get(part).asString()), UTF_8);
  }

  /** Answers a request without a signature. */
  private void answer(HttpExchange exchange, String path) throws IOException {
    if (path.startsWith("/renewal/")) {
      answer(exchange, 200, "application/json", renewal(path.substring("/renewal/".length())));
      return;
    }
    answer(
        exchange,
        200,
        "application/json",
        """
        {"newNonce": "%1$s/nonce", "newAccount": "%1$s/account", "newOrder": "%1$s/new-order",
         "renewalInfo": "%1$s/renewal"}
        """
            .formatted(address("")));
  }

  private String renewal(String id) {
    String expected = encode(ISSUER_KEY_ID) + "." + encode(issued.getSerialNumber().toByteArray());
    if (!id.equals(expected)) {
      throw new IllegalStateException(id + " is not " + expected);
    }
    Instant start = Instant.now().plus(renewalHours, ChronoUnit.HOURS);
    return "{\"suggestedWindow\": {\"start\": \"%s\", \"end\": \"%s\"}}"
        .formatted(start, start.plus(2, ChronoUnit.HOURS));
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private void answer(HttpExchange exchange, String path, String payload)
      throws IOException, GeneralSecurityException {
    exchange
        .getResponseHeaders()
        .set("Location", address(path.equals("/new-order") ? "/order" : path));
    switch (path) {
      case "/account" -> {
        if (!hasAccount && (payload.contains("onlyReturnExisting") || !isBound(payload))) {
          refuse(
              exchange,
              payload.contains("only") ? "accountDoesNotExist" : "externalAccountRequired");
          return;
        }
        hasAccount = true;
        answer(exchange, 200, "application/json", "{\"status\": \"valid\"}");
        return;
      }
      case "/new-order" -> {
        if (payload.contains("replaces") && order.equals("valid")) {
          refuse(exchange, "alreadyReplaced");
          return;
        }
        order = "pending";
      }
      case "/order" -> moveOn();
      case "/challenge" -> order = "proven";
      case "/finalize" -> {
        if (!order.equals("ready")) {
          refuse(exchange, "orderNotReady");
          return;
        }
        issued = certify(Base64.getUrlDecoder().decode(JSON.parse(payload).get("csr").asString()));
        order = "processing";
      }
      case "/certificate" -> {
        String text = Base64.getMimeEncoder().encodeToString(issued.getEncoded());
        answer(
            exchange,
            200,
            "application/pem-certificate-chain",
            "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n".formatted(text));
        return;
      }
      default -> {}
    }
    if (path.equals(losesAnswerTo)) {
      losesAnswerTo = "";
      exchange.close();
      return;
    }
    answer(exchange, path.equals("/new-order") ? 201 : 200, "application/json", state(path));
  }

  /** Lets an order take its time: it is pending for one more look after its proof. */
  private void moveOn() {
    order =
        switch (order) {
          case "proven" -> "checked";
          case "checked" -> "ready";
          case "processing" -> "signing";
          case "signing" -> "valid";
          default -> order;
        };
  }

  private String state(String path) {
    String error = "{\"type\": \"urn:ietf:params:acme:error:dns\", \"detail\": \"no such name\"}";
    if (path.equals("/authorization") || path.equals("/challenge")) {
      String status =
          order.equals("invalid") ? "invalid" : order.equals("pending") ? "pending" : "valid";
      String challenge =
          "{\"type\": \"http-01\", \"url\": \"%s\", \"token\": \"a-token-of-this-order\", \"status\": \"%s\"%s}"
              .formatted(
                  address("/challenge"),
                  status,
                  order.equals("invalid") ? ", \"error\": " + error : "");
      return path.equals("/challenge")
          ? challenge
          : "{\"status\": \"%s\", \"challenges\": [%s]}".formatted(status, challenge);
    }
    String status =
        switch (order) {
          case "proven", "checked" -> "pending";
          case "signing" -> "processing";
          default -> order;
        };
    return """
    {"status": "%2$s", "authorizations": ["%1$s/authorization"], "finalize": "%1$s/finalize",
     "certificate": "%1$s/certificate"}
    """
        .formatted(address(""), status);
  }

  /** Checks the operator's signature of a host's key (RFC 8555, section 7.3.4). */
  private boolean isBound(String account) throws GeneralSecurityException {
    if (!bindsAccounts) {
      return true;
    }
    if (!account.contains("externalAccountBinding")) {
      return false;
    }
    JSON binding = JSON.parse(account).get("externalAccountBinding").asObject();
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(ACCOUNT_KEY, "HMAC"));
    String signed = binding.get("protected").asString() + "." + binding.get("payload").asString();
    return text(binding, "protected").contains("\"kid\":\"" + ACCOUNT + "\"")
        && encode(mac.doFinal(signed.getBytes(UTF_8))).equals(binding.get("signature").asString());
  }

  private static void refuse(HttpExchange exchange, String why) throws IOException {
    answer(exchange, 403, "application/problem+json", problem(why, "refused: " + why));
  }

  static String problem(String type, String detail) {
    return "{\"type\": \"urn:ietf:params:acme:error:%s\", \"detail\": \"%s\"}"
        .formatted(type, detail);
  }

  private static void answer(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    boolean hasBody = !exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(status, hasBody ? bytes.length : -1);
    if (hasBody) {
      exchange.getResponseBody().write(bytes);
    }
    exchange.close();
  }

  /** Signs the key of a request. */
  private X509Certificate certify(byte[] request) throws GeneralSecurityException {
    String hex = HexFormat.of().formatHex(request);
    int from = hex.indexOf(KEY_OF_P256) / 2;
    byte[] key = Arrays.copyOfRange(request, from, from + KEY_BYTES);
    byte[] name = new X500Principal("CN=fake").getEncoded();
    byte[] algorithm = Der.value(Der.SEQUENCE, ECDSA_WITH_SHA256);
    byte[] issuerKey = Der.value(Der.SEQUENCE, Der.value(0x80, ISSUER_KEY_ID));
    byte[] extension = Der.value(Der.SEQUENCE, ISSUER_KEY, Der.value(Der.OCTETS, issuerKey));
    byte[] content =
        Der.value(
            Der.SEQUENCE,
            Der.value(0xa0, new byte[] {2, 1, 2}),
            Der.value(2, BigInteger.valueOf(Long.MAX_VALUE - requests.size()).toByteArray()),
            algorithm,
            name,
            Der.value(Der.SEQUENCE, time(0), time(90)),
            name,
            key,
            Der.value(0xa3, Der.value(Der.SEQUENCE, extension)));
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(content);
    byte[] signed =
        Der.value(Der.SEQUENCE, content, algorithm, Der.value(3, new byte[1], signature.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(signed));
  }

  private static byte[] time(int days) {
    return Der.value(
        0x17, SHORT_TIME.format(Instant.now().plus(days, ChronoUnit.DAYS)).getBytes(UTF_8));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

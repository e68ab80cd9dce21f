package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.Keycloak;
import parley.proto.v1.ParleyGrpc;

/** A school's incidents, with a real Keycloak and a simulated cluster. */
@Tag("operations")
@Timeout(300)
class KeycloakTest extends SignOnFixture {
  @AutoClose private static final Keycloak KEYCLOAK = new Keycloak();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration CHECK = Duration.ofSeconds(10);
  private String mapper;

  @BeforeAll
  @Timeout(900)
  static void startKeycloak() throws Exception {
    KEYCLOAK.start();
  }

  @BeforeEach
  void addMapper() throws Exception {
    mapper =
        KEYCLOAK.create(
            "/clients/parley/protocol-mappers/models",
"""
{'name': 'groups', 'protocol': 'openid-connect', 'protocolMapper': 'oidc-group-membership-mapper',
 'config': {'claim.name': 'groups', 'full.path': 'false', 'id.token.claim': 'true'}}
""");
  }

  @AfterEach
  void deleteMapper() throws Exception {
    KEYCLOAK.administer("DELETE", mapper, "");
  }

  private void startSchool(String rotates) throws Exception {
    KEYCLOAK.administer("PUT", "", "{'revokeRefreshToken': %s}".formatted(rotates.equals("yes")));
    cluster =
        KEYCLOAK.cluster(
            push,
            "oidc.members=groups=staff",
            "oidc.administrators=groups=it",
            "oidc.groups=groups=staff:teachers",
            "oidc.check.seconds=" + CHECK.toSeconds(),
            "oidc.refresh.rotates=" + rotates);
    store = cluster.store();
    openSchool();
    cluster.frontend(1);
    cluster.frontend(2);
    pass(Duration.ZERO);
  }

  @Test
  void nextPersonAtASharedComputerMustLogIn() throws Exception {
    startSchool("no");
    addUser("mia", "'staff'");
    addUser("paul", "'staff'");
    Computer shared = new Computer();
    String wiki =
        KEYCLOAK.issuer()
            + "/protocol/openid-connect/auth?client_id=wiki&response_type=code&redirect_uri=http://127.0.0.1/wiki";
    shared.visit(wiki).logIn("mia");
    String mia = shared.follow("/oidc/start").returnAs("mia").token();
    client(mia).call(ParleyGrpc.getSignOutMethod(), "name: 'mia'");

    assertThat(shared.follow("/oidc/start").tab.page.body()).contains("type=\"password\"");

    shared.follow("/oidc/sign-out");
    shared.submit("session_code=" + shared.tab.attribute("name=\"session_code\" value"));
    assertThat(shared.visit(wiki).tab.page.body()).contains("type=\"password\"");
    assertThat(shared.signOn("paul").user()).isEqualTo("paul");
  }

  @Test
  void deletedMapperIsReportedAndItsRepairRestoresRolesAndInvitations() throws Exception {
    startSchool("no");
    addUser("ann", "'staff', 'it'");
    addUser("bob", "'staff'");
    String ann = signIn("ann");
    String bob = signIn("bob");
    String code = inviteTeacher(ann);
    appointManager("bob");

    deleteMapper();
    pass(CHECK);
    addMapper();
    assertThat(List.of(works(ann), works(bob), admits(code))).containsOnly(false);
    assertThat(problem(1)).contains("several accounts have lost the claim 'groups'");

    signIn("ann");
    signIn("bob");
    assertThat(administrators()).contains("ann");
    assertThat(teachers()).contains("bob MANAGER");
    assertThat(admits(code)).isTrue();
    pass(CHECK);
    assertThat(problem(1)).isEmpty();
  }

  @Test
  void disabledAdministratorLosesStandingAndInvitationsUntilSheReturns() throws Exception {
    startSchool("no");
    String user = addUser("dee", "'staff', 'it'");
    String code = inviteTeacher(signIn("dee"));
    KEYCLOAK.administer("PUT", user, "{'enabled': false}");
    pass(CHECK);
    assertThat(administrators()).containsExactly("head");
    assertThat(admits(code)).isFalse();

    KEYCLOAK.administer("PUT", user, "{'enabled': true}");
    signIn("dee");
    assertThat(administrators()).contains("dee");
    assertThat(admits(code)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"eve, false", "fay, true"})
  void signedOutAdministratorWithoutGroupsLosesStandingAndInvitations(
      String name, boolean triesToSignIn) throws Exception {
    startSchool("no");
    String user = addUser(name, "'staff', 'it'");
    String token = signIn(name);
    String code = inviteTeacher(token);
    client(token)
        .call(ParleyGrpc.getSignOutMethod(), "name: '%s' everywhere: true".formatted(name));
    KEYCLOAK.administer("DELETE", user + "/groups/staff", "");
    KEYCLOAK.administer("DELETE", user + "/groups/it", "");
    if (triesToSignIn) {
      assertThat(new Computer().signOn(name).page.body()).contains("has no access");
    } else {
      pass(CHECK);
    }
    assertThat(administrators()).containsExactly("head");
    assertThat(admits(code)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"lea, no", "lou, yes"})
  void lostPhoneEndsAlthoughItsOwnerSignsInBeforeTheNextCheck(String name, String rotates)
      throws Exception {
    startSchool(rotates);
    String user = addUser(name, "'staff'");
    Computer device = new Computer();
    String phone = device.signOn(name).token();
    device.signOn(name);
    pass(CHECK);
    assertThat(works(phone)).isTrue();

    KEYCLOAK.administer("POST", user + "/logout", "");
    KEYCLOAK.administer("DELETE", user + "/consents/parley", "");
    String laptop = signIn(name);
    assertThat(works(phone)).isFalse();
    pass(CHECK);
    assertThat(works(laptop)).isTrue();
  }

  private static String addUser(String name, String groups) throws Exception {
    return KEYCLOAK.create(
        "/users",
"""
{'username': '%1$s', 'firstName': '%1$s', 'lastName': 'Hill', 'email': '%1$s@school.example',
 'enabled': true, 'groups': [%2$s], 'credentials': [{'type': 'password', 'value': '%3$s'}]}
"""
            .formatted(name, groups, Keycloak.PASSWORD));
  }

  @Override
  String signIn(String user) throws Exception {
    return new Computer().signOn(user).token();
  }

  /** A browser that also visits Keycloak, and keeps its cookies. */
  private final class Computer {
    private final Visitor tab = new Visitor(cluster, provider, "");
    private final Map<String, String> cookies = new HashMap<>();

    Visitor signOn(String name) throws Exception {
      return follow("/oidc/start").logIn(name).returnAs(name);
    }

    Computer follow(String path) throws Exception {
      return visit(tab.open(path).header("location"));
    }

    Computer visit(String address) throws Exception {
      return send(HttpRequest.newBuilder(URI.create(address)));
    }

    Computer logIn(String name) throws Exception {
      return submit("username=" + name + "&password=" + Keycloak.PASSWORD);
    }

    Computer submit(String form) throws Exception {
      return send(
          HttpRequest.newBuilder(tab.page.uri().resolve(tab.attribute(" action")))
              .header("content-type", "application/x-www-form-urlencoded")
              .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    Visitor returnAs(String name) throws Exception {
      URI callback = URI.create(tab.header("location"));
      tab.open(callback.getPath() + "?" + callback.getRawQuery());
      return tab.page.body().contains("name=\"ticket\"") ? tab.submit(name, "") : tab;
    }

    private Computer send(HttpRequest.Builder request) throws Exception {
      tab.page =
          HTTP.send(
              request.header("cookie", String.join("; ", cookies.values())).build(),
              HttpResponse.BodyHandlers.ofString());
      for (String cookie : tab.page.headers().allValues("set-cookie")) {
        cookies.compute(
            cookie.split("=", 2)[0],
            (name, old) -> cookie.contains("Max-Age=0") ? null : cookie.split(";", 2)[0]);
      }
      return this;
    }
  }
}

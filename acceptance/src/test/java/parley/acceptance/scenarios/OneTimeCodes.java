package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.CodeUser.PASSWORD;
import static parley.acceptance.scenarios.CodeUser.SIGNED_IN;
import static parley.acceptance.scenarios.CodeUser.outcome;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.ParleyClient;

/** All hosts share one record of used and wrong codes, and {@code parley account} asks for them. */
interface OneTimeCodes extends Scenario {
  /** The code of this step is wrong now. */
  int FAR_AHEAD = 100;

  @Test
  default void oneCodeSentToTwoHostsAtOnceGivesOneToken() throws Exception {
    CodeUser user = CodeUser.create(hosts(), 3, "racer");
    try (ParleyClient one = user.connect(1);
        ParleyClient two = user.connect(2)) {
      for (ParleyClient client : List.of(one, two)) {
        assertThat(ParleyClient.await(client.accounts().signIns("racer"))).hasSize(1);
      }
      String code = user.nextCode();

      CompletableFuture<String> first = one.accounts().signIn("racer", PASSWORD, "one", code);
      CompletableFuture<String> second = two.accounts().signIn("racer", PASSWORD, "two", code);

      assertThat(List.of(outcome(first), outcome(second)))
          .containsExactlyInAnyOrder(SIGNED_IN, "CODE_ALREADY_USED");
      assertThat(ParleyClient.await(one.accounts().signIns("racer"))).hasSize(2);
    }
  }

  @Test
  default void wrongCodesAtDifferentHostsShareOneLimit() throws Exception {
    CodeUser user = CodeUser.create(hosts(), 1, "guesser");
    String wrong = Oathtool.code(user.secret(), FAR_AHEAD);
    for (int attempt = 0; attempt < 5; attempt++) {
      assertThat(user.signIn(1 + attempt % LocalCluster.COUNT, wrong)).isEqualTo("WRONG_CODE");
    }

    assertThat(user.signIn(3, user.nextCode())).isEqualTo("TOO_MANY_WRONG_CODES");
    assertThat(user.signIn(3, user.recoveryCodes().get(0))).isEqualTo(SIGNED_IN);
  }

  @Test
  default void aPersonSetsUpAnAppOnATerminalAndSignsInAfterATypo(@TempDir Path folder)
      throws Exception {
    CodeUser.signUp(hosts(), 1, "typist");
    String secret;
    try (Typist laptop = account("--authenticator=on", folder.resolve("laptop"), folder)) {
      answer(laptop, "Password of typist: ", PASSWORD);
      answer(laptop, "all other devices? [y/N]: ", "y");
      laptop.awaitSeen(0, "Code that the app shows: ");
      secret = laptop.seen().replaceAll("(?s).*secret: (\\w+).*", "$1");
      laptop.type(Oathtool.code(secret, 0) + "\n");
      laptop.awaitSeen(0, "Keep these recovery codes");
      assertThat(laptop.seen()).contains("█▀▀▀▀▀█").doesNotContain(PASSWORD);
    }
    try (Typist desk = account("", folder.resolve("desk"), folder)) {
      String prompt = "One-time code or recovery code of typist: ";
      answer(desk, "Password of typist: ", PASSWORD);
      answer(desk, prompt, Oathtool.code(secret, FAR_AHEAD));
      desk.awaitSeen(0, "wrong code");
      desk.awaitSeen(desk.seen().indexOf("wrong code"), prompt);
      desk.type(Oathtool.code(secret, 1) + "\n");
      desk.awaitSeen(0, "signed in as typist");
    }
  }

  private Typist account(String options, Path machine, Path folder) throws IOException {
    String command =
        "env XDG_CONFIG_HOME=%s %s account typist --plaintext --server %s %s"
            .formatted(
                machine, RealHosts.home().resolve("scripts/parley"), hosts().frontends(), options);
    return Typist.start(command, folder, PATIENCE);
  }

  private static void answer(Typist typist, String prompt, String line) throws IOException {
    typist.awaitSeen(0, prompt);
    typist.type(line + "\n");
  }
}

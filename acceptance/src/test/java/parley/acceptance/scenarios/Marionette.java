package parley.acceptance.scenarios;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.json.Json;
import org.openqa.selenium.remote.Command;
import org.openqa.selenium.remote.CommandExecutor;
import org.openqa.selenium.remote.DriverCommand;
import org.openqa.selenium.remote.Response;
import org.openqa.selenium.remote.SessionId;

/**
 * Sends Selenium's commands to Firefox's own automation port, because Debian has no geckodriver.
 */
final class Marionette implements CommandExecutor {
  private static final Json JSON = new Json();
  private static final Map<String, String> COMMANDS =
      Map.of(
          DriverCommand.NEW_SESSION,
          "NewSession",
          DriverCommand.GET,
          "Navigate",
          DriverCommand.CLICK_ELEMENT,
          "ElementClick",
          DriverCommand.SEND_KEYS_TO_ELEMENT,
          "ElementSendKeys",
          DriverCommand.EXECUTE_SCRIPT,
          "ExecuteScript");

  private final Socket socket;
  private int id;

  Marionette(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(120_000);
    read(); // the greeting
  }

  @Override
  public Response execute(Command command) throws IOException {
    String name = Objects.requireNonNull(COMMANDS.get(command.getName()), command.getName());
    Map<String, ?> given = command.getParameters();
    Map<String, ?> parameters =
        switch (name) {
          case "NewSession" -> Map.of();
          case "ElementSendKeys" ->
              Map.of(
                  "id",
                  given.get("id"),
                  "text",
                  String.join("", (CharSequence[]) given.get("value")));
          default -> given;
        };
    String message = JSON.toJson(List.of(0, ++id, "WebDriver:" + name, parameters));
    int length = message.getBytes(StandardCharsets.UTF_8).length;
    socket.getOutputStream().write((length + ":" + message).getBytes(StandardCharsets.UTF_8));

    List<?> reply = JSON.toType(read(), List.class);
    if (reply.get(2) instanceof Map<?, ?> error) {
      String text = error.get("error") + ": " + error.get("message");
      throw "stale element reference".equals(error.get("error"))
          ? new StaleElementReferenceException(text)
          : new WebDriverException(text);
    }
    Response response = new Response(new SessionId("marionette"));
    response.setState("success");
    response.setValue(
        ((Map<?, ?>) reply.get(3)).get(name.equals("NewSession") ? "capabilities" : "value"));
    return response;
  }

  /** Reads a message, which follows its length and a colon. */
  private String read() throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int length = 0;
    for (byte digit = in.readByte(); digit != ':'; digit = in.readByte()) {
      length = length * 10 + digit - '0';
    }
    return new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }
}

package parley.acceptance.scenarios;

import java.io.IOException;
import parley.frontend.fake.LoopbackMailServer;

/** A scenario in a closed community that sends email. It shares one host with others. */
interface School extends Operated {
  /** Opens a page that is not signed in. It closes after the test. */
  Phone phone(String username, String language) throws IOException;

  LoopbackMailServer mailServer();
}

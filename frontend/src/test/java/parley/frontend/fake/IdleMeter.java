package parley.frontend.fake;

import parley.common.host.HostHistory;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.timing.CallMeter;
import parley.frontend.timing.SlowCalls;

/** Creates the meter for a part of a frontend that is tested without the loop. */
public final class IdleMeter {
  private IdleMeter() {}

  public static CallMeter create() {
    FrontendLoop loop = new FrontendLoop(new ManualPlatform(), 1, broken -> {});
    return new CallMeter(loop, () -> 0, new SlowCalls(loop, 500, () -> "", HostHistory.NONE));
  }
}

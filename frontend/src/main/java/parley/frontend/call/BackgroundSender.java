package parley.frontend.call;

import parley.frontend.replicas.CommandLane;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;

/** Sends a frontend's own commands, which the audit log does not list. */
record BackgroundSender(GroupRef group) implements CommandLane.Sender {

  @Override
  public boolean isRefused(Command command) {
    return false;
  }

  @Override
  public boolean isAuthenticated(Command command) {
    return false;
  }

  @Override
  public Deed deed(Command command) {
    return Deed.NONE;
  }

  @Override
  public GroupRef group(Command command) {
    return group;
  }
}

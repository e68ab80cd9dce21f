package parley.timelineservice.state.accounts;

import parley.log.Command;

/** A command in force, and its index. */
public record Indexed<C extends Command>(long index, C command) {}

/** Blocks, mutes, reports and closed threads. */
package parley.timelineservice.state.moderation;

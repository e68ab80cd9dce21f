/** Compact collections for a million members. They know no command. */
package parley.timelineservice.state.collections;

/** What holds for the whole community: its settings, its assets and its last restore. */
package parley.timelineservice.state.settings;

/** The memory of all domains together, and the rules that span several of them. */
package parley.timelineservice.state.community;

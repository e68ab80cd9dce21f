/** The immutable values that domains share with each other and with storage. */
package parley.timelineservice.state.values;

/** Values that users and groups keep under a kind and a key, such as lists and pins. */
package parley.timelineservice.state.records;

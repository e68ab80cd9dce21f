/** Who exists, under which id and name, and with which standing. */
package parley.timelineservice.state.members;

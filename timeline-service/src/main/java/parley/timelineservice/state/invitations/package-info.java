/** Links that admit people or reset a password. */
package parley.timelineservice.state.invitations;

/** Profiles, passwords, tokens, second factors and push subscriptions. */
package parley.timelineservice.state.accounts;

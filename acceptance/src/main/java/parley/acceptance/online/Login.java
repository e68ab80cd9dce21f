package parley.acceptance.online;

/** A signed-in member. */
public record Login(String name, String token) {}

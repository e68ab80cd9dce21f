-- Loads the tables that Dataset has exported into the current folder. All counts are stored.
BEGIN;
CREATE TEMPORARY TABLE names (id int, name text, display_name text);
CREATE TABLE follows (follower int, followee int);
CREATE TABLE posts (
  id int, author int, parent int, parent_author int, likes int, replies int, text text,
  created timestamptz DEFAULT now());
\copy names FROM users.tsv
\copy follows FROM follows.tsv (FREEZE)
\copy posts (id, author, parent, parent_author, likes, replies, text) FROM posts.tsv (FREEZE, NULL '')
COMMIT;

CREATE TABLE users AS SELECT * FROM names
  LEFT JOIN (SELECT followee AS id, count(*) AS followers FROM follows GROUP BY 1) a USING (id)
  LEFT JOIN (SELECT follower AS id, count(*) AS followees FROM follows GROUP BY 1) b USING (id)
  LEFT JOIN (SELECT author AS id, count(*) AS posts FROM posts GROUP BY 1) c USING (id);
-- A home page also has the reader's own posts.
INSERT INTO follows SELECT id, id FROM users;
ALTER TABLE users ADD PRIMARY KEY (id);
ALTER TABLE follows ADD PRIMARY KEY (follower, followee);
ALTER TABLE posts ADD PRIMARY KEY (id);
CREATE INDEX ON posts (author, id DESC) INCLUDE (parent_author);
ANALYZE;

-- Users post in turns, so the last turn caps each feed at about 100 posts. As in Parley, replies to strangers stay out.
CREATE TABLE feed AS SELECT follower AS reader, p.id FROM posts p JOIN follows f ON followee = author
  WHERE p.id > (SELECT max(id) FROM posts) - (SELECT count(*) FROM users)
    AND (parent_author IS NULL OR author = follower
      OR EXISTS (SELECT FROM follows WHERE follower = f.follower AND followee = parent_author));
CREATE INDEX ON feed (reader, id DESC);

CREATE VIEW statuses AS
  SELECT p.*, name, display_name, followers, followees, u.posts FROM posts p JOIN users u ON u.id = author;
VACUUM ANALYZE;
CHECKPOINT;

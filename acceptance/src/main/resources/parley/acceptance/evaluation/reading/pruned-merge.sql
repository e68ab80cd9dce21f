-- The same page as merge.sql. Only the 20 followees who posted last can be on it, and nothing older than their last posts.
WITH followed AS (SELECT followee FROM follows WHERE follower = :reader),
shown AS NOT MATERIALIZED (
  SELECT id, author FROM posts WHERE parent_author IS NULL OR author = :reader OR parent_author IN (TABLE followed)),
heads AS (
  SELECT followee, id AS head
  FROM followed, LATERAL (SELECT id FROM shown WHERE author = followee ORDER BY id DESC LIMIT 1) newest
  ORDER BY id DESC LIMIT 20)
SELECT json_agg(s ORDER BY id DESC)
FROM (
  SELECT id FROM heads, LATERAL (
    SELECT id FROM shown
    WHERE author = followee AND id >= (SELECT CASE count(*) WHEN 20 THEN min(head) ELSE 0 END FROM heads)
    ORDER BY id DESC LIMIT 20) newest
  ORDER BY id DESC LIMIT 20) page JOIN statuses s USING (id);

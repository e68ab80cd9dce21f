-- The page of pruned-merge.sql, among the posts before one.
WITH followed AS (SELECT followee FROM follows WHERE follower = :reader),
shown AS NOT MATERIALIZED (
  SELECT id, author FROM posts
  WHERE id < :before AND (parent_author IS NULL OR author = :reader OR parent_author IN (TABLE followed))),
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

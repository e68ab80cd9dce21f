-- A home page from the 20 newest posts of each followee.
WITH followed AS (SELECT followee FROM follows WHERE follower = :reader)
SELECT json_agg(s ORDER BY id DESC)
FROM (
  SELECT id FROM followed, LATERAL (
    SELECT id FROM posts
    WHERE author = followee AND (parent_author IS NULL OR author = :reader OR parent_author IN (TABLE followed))
    ORDER BY id DESC LIMIT 20) newest
  ORDER BY id DESC LIMIT 20) page JOIN statuses s USING (id);

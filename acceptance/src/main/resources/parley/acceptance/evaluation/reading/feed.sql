-- A home page from the precomputed feed.
SELECT json_agg(s ORDER BY id DESC)
FROM (SELECT id FROM feed WHERE reader = :reader ORDER BY id DESC LIMIT 20) page JOIN statuses s USING (id);

CREATE TABLE "vmid_records" (
    "cluster" TEXT NOT NULL,
    "vmid" INTEGER NOT NULL,
    "document" TEXT NOT NULL,
    CONSTRAINT "PK_vmid_records" PRIMARY KEY ("cluster", "vmid")
);

INSERT INTO vmid_records (cluster, vmid, document)
SELECT cluster, vmid, json_object('vmid', vmid, 'tenures', json_group_array(json(tenure) ORDER BY deleted_at))
FROM (
    SELECT cluster, vmid, deleted_at, json_object(
        'type', type, 'name', name, 'identity', identity, 'succession', 'Known', 'wasDeleted', json('true'),
        'since', lag(deleted) OVER (PARTITION BY cluster, vmid ORDER BY deleted_at),
        'firstSeenAt', deleted, 'goneAt', deleted
    ) AS tenure
    FROM (
        SELECT *, strftime('%Y-%m-%dT%H:%M:%fZ', deleted_at / 1000.0, 'unixepoch') AS deleted
        FROM deleted_guests
        WHERE NOT is_pending
    )
)
GROUP BY cluster, vmid;

INSERT INTO "__EFMigrationsHistory" ("MigrationId", "ProductVersion")
VALUES ('20270105040000_VmidRecords', '10.0.15');


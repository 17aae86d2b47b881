using System.Text.Json;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Cli;

/// <summary>Lists the requests of a report, most important first. Later requests depend on earlier responses, so the
/// caller must send each request before it takes the next one.</summary>
/// <param name="getRows">Returns the rows of the last response: none if it is not a list, null if the request failed.</param>
internal sealed class ReportPlan(Func<IReadOnlyList<JsonElement>?> getRows)
{
    [Limit("Nodes per cluster in a diagnostic report")]
    private const int MaxNodes = 32;
    public const string JobVolumesTemplate = "/cluster/backup/{job}/included_volumes";

    private const int MaxBackupJobs = 50;

    [Limit("Storages per cluster in a diagnostic report")]
    private const int MaxStorages = 200;

    [Limit("Guests per cluster in a diagnostic report")]
    private const int MaxGuests = 200;

    [Limit("Logs of failed tasks per cluster in a diagnostic report")]
    private const int MaxTaskLogs = 10;

    [Limit("SSDs, and ZFS pools, per node in a diagnostic report")]
    private const int MaxDevicesPerNode = 32;

    private static readonly string[] ClusterPaths =
    [
        "/access/permissions",
        "/nodes",
        "/cluster/ha/status/current",
        "/cluster/ha/rules",
        "/cluster/ha/groups",
        "/cluster/ceph/status",
        "/cluster/config/join",
        "/pools",
    ];

    private static readonly string[] NodePaths =
    [
        "/nodes/{node}/storage",
        "/nodes/{node}/replication",
        "/nodes/{node}/apt/update",
    ];

    /// <summary>The number of nodes, storages, guests and disks whose details were left out because of the limits.</summary>
    public int SkippedResources { get; private set; }

    public bool HasResources { get; private set; }

    public IEnumerable<ReportRequest> GetRequests()
    {
        yield return new("/cluster/resources");
        var resources = getRows();
        HasResources = resources is not null;
        yield return new("/cluster/status");
        var hasStatus = getRows() is not null;
        yield return new("/cluster/tasks");
        var tasks = getRows() ?? [];
        yield return new("/version");
        if (!HasResources && !hasStatus)
        {
            yield break;
        }

        foreach (var path in ClusterPaths)
        {
            yield return new(path);
        }

        foreach (var source in AuditSource.PerCluster)
        {
            yield return ForHealthCheck(source);
            foreach (var job in source == AuditSource.BackupJobs ? Limit(getRows() ?? [], MaxBackupJobs) : [])
            {
                yield return new(JobVolumesTemplate, Field(job, "id"));
            }
        }

        var rows = resources ?? [];
        var nodes = new HashSet<string>(StringComparer.Ordinal);
        var online = rows.Where(row => Field(row, "type") == "node" && Field(row, "status") == "online");
        foreach (var node in Limit(online, MaxNodes).Select(row => Field(row, "node")))
        {
            yield return new("/nodes/{node}/status", node);
            // Every further request to a node that hangs would wait for its timeout.
            if (getRows() is not null)
            {
                nodes.Add(node);
            }
        }

        var reachable = rows.Where(row => nodes.Contains(Field(row, "node"))).ToList();
        var storages = Limit(
            reachable
                .Where(row => Field(row, "type") == "storage" && Field(row, "status") == "available")
                .DistinctBy(row => Field(row, "shared") is "1" or "True" ? Field(row, "storage") : Field(row, "id")),
            MaxStorages
        );
        var guests = Limit(reachable.Where(row => Field(row, "type") is "qemu" or "lxc"), MaxGuests);
        var details = nodes
            .SelectMany(GetNodeRequests)
            .Concat(storages.SelectMany(GetStorageRequests))
            .Concat(GetTaskLogRequests(tasks.Where(task => nodes.Contains(Field(task, "node")))))
            .Concat(guests.SelectMany(GetGuestRequests))
            .Concat(storages.Select(row => History(ForStorage(row, "/rrddata"))))
            .Concat(guests.Select(row => History(ForGuest(row, "/rrddata"))));
        foreach (var request in details)
        {
            yield return request;
        }
    }

    private static string Field(JsonElement row, string name) =>
        row.ValueKind is JsonValueKind.Object && row.TryGetProperty(name, out var value) ? value.ToString() : "";

    private static ReportRequest ForHealthCheck(AuditSource source, params string[] segments) =>
        new(source.Template, segments) { Query = source.Query };

    private static ReportRequest History(ReportRequest request) =>
        request.With("timeframe", "hour").With("cf", "AVERAGE");

    private static ReportRequest ForStorage(JsonElement row, string suffix) =>
        new("/nodes/{node}/storage/{storage}" + suffix, Field(row, "node"), Field(row, "storage"));

    private static ReportRequest ForGuest(JsonElement row, string suffix) =>
        new(
            (Field(row, "type") == "qemu" ? "/nodes/{node}/qemu/{vmid}" : "/nodes/{node}/lxc/{vmid}") + suffix,
            Field(row, "node"),
            Field(row, "vmid")
        );

    private static IEnumerable<ReportRequest> GetStorageRequests(JsonElement row)
    {
        var content = Field(row, "content").Split(',');
        if (content.Contains("backup"))
        {
            yield return ForStorage(row, "/content").With("content", "backup");
        }

        if (content.Any(type => type != "backup"))
        {
            yield return ForStorage(row, "/content");
        }
    }

    private static IEnumerable<ReportRequest> GetGuestRequests(JsonElement row)
    {
        yield return ForGuest(row, "/status/current");
        yield return ForGuest(row, "/config");
        yield return ForGuest(row, "/snapshot");
        if (Field(row, "type") == "qemu")
        {
            yield return ForHealthCheck(AuditSource.VmConfig, Field(row, "node"), Field(row, "vmid"));
        }

        if (Field(row, "type") == "qemu" && Field(row, "status") == "running")
        {
            yield return ForGuest(row, "/agent/get-fsinfo");
        }
    }

    private static IEnumerable<ReportRequest> GetTaskLogRequests(IEnumerable<JsonElement> tasks) =>
        tasks
            .Where(task => Field(task, "status") is not ("" or "OK"))
            .OrderByDescending(task => Field(task, "starttime"), StringComparer.Ordinal)
            .Take(MaxTaskLogs)
            .Select(task =>
                new ReportRequest("/nodes/{node}/tasks/{upid}/log", Field(task, "node"), Field(task, "upid")).With(
                    "limit",
                    "5000"
                )
            );

    private IEnumerable<ReportRequest> GetNodeRequests(string node)
    {
        foreach (var path in NodePaths)
        {
            yield return new(path, node);
        }

        // The status and the ZFS pools decide on further requests, so they are requested elsewhere.
        foreach (var source in AuditSource.PerNode.Except([AuditSource.Status, AuditSource.ZfsPools]))
        {
            yield return ForHealthCheck(source, node);
        }

        yield return new ReportRequest("/nodes/{node}/tasks", node).With("source", "all").With("limit", "200");
        yield return History(new("/nodes/{node}/rrddata", node));
        yield return new("/nodes/{node}/ceph/status", node);
        if (getRows() is not null)
        {
            yield return new("/nodes/{node}/ceph/osd", node);
            yield return ForHealthCheck(AuditSource.CephPools, node);
        }

        yield return new("/nodes/{node}/disks/zfs", node);
        foreach (var pool in Limit(getRows() ?? [], MaxDevicesPerNode))
        {
            yield return new("/nodes/{node}/disks/zfs/{name}", node, Field(pool, "name"));
        }

        // Reading SMART data would wake sleeping hard disks.
        yield return new ReportRequest("/nodes/{node}/disks/list", node).With("skipsmart", "1");
        var flash = (getRows() ?? []).Where(disk => Field(disk, "type") is "ssd" or "nvme");
        foreach (var disk in Limit(flash, MaxDevicesPerNode))
        {
            yield return new ReportRequest("/nodes/{node}/disks/smart", node).With("disk", Field(disk, "devpath"));
        }
    }

    private List<JsonElement> Limit(IEnumerable<JsonElement> rows, int max)
    {
        var all = rows.ToList();
        SkippedResources += Math.Max(0, all.Count - max);
        return [.. all.Take(max)];
    }
}

using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.Queries.Checks;

namespace Jarvis.Server.Assistant.Intents.Responses;

internal sealed partial class ResponseFormatter
{
    /// <summary>Describes the results of a node-level tool that was called for one or more nodes.</summary>
    private string DescribeNodeResults(string tool, IReadOnlyList<ToolAnswer> answers) =>
        string.Join(
            ' ',
            answers
                .Select(a => a.Result!.Value)
                .Select(r =>
                    tool switch
                    {
                        "get_updates" => DescribeUpdates(r),
                        "get_certificates" => DescribeCertificates(r),
                        "get_services" => DescribeServices(r) + r.DescribeTruncation(),
                        "get_journal" => DescribeJournal(r),
                        "get_disks" => DescribePhysicalDisks(r) + r.DescribeTruncation(),
                        "get_zfs_pools" => DescribeZfsPools(r),
                        "get_ceph_status" => string.Join(
                            ' ',
                            (
                                r.ValueKind is JsonValueKind.Array || r.ReadElement("items") is not null
                                    ? r.ReadRows()
                                    : [r]
                            ).Select(DescribeCeph)
                        ) + DescribeUnavailable(r),
                        "get_ha_status" => string.Join(
                            ' ',
                            (
                                r.ValueKind is JsonValueKind.Array || r.ReadElement("items") is not null
                                    ? r.ReadRows()
                                    : [r]
                            ).Select(DescribeHighAvailability)
                        ) + DescribeUnavailable(r),
                        "get_replication" => DescribeReplication(r),
                        "get_network" => DescribeNetwork(r),
                        "get_node_temperature" => DescribeTemperatures(r),
                        _ => PlainText.Shown(r.GetRawText(), 1_500),
                    }
                )
        );

    private static string DescribeUpdates(JsonElement result) =>
        result.ReadNumber("total") is 0
            ? $"{result.ReadString("node")} is up to date."
            : $"{result.ReadString("node")} has {DisplayFormat.Pluralize((int)(result.ReadNumber("total") ?? 0), "update")}, "
                + $"{result.ReadNumber("likelySecurity")} of them likely security-related: "
                + $"{DisplayFormat.List(result.ReadRows("packages").Select(p => p.ReadString("package") ?? ""), 8, result.CountOmittedRows())}.";

    private static string DescribeTemperatures(JsonElement result) =>
        $"Temperatures on {result.ReadString("node")}, highest first: {DisplayFormat.List(result.ReadRows("sensors").Select(s => string.Create(CultureInfo.InvariantCulture, $"{s.ReadString("sensor")} {s.ReadNumber("celsius"):0} °C")), 4)}.";

    private static string DescribeCertificates(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows.Count == 0)
        {
            return "No certificates found.";
        }

        var first = rows[0];
        return $"{first.ReadString("node")}: the first of {DisplayFormat.Pluralize(rows.Count + result.CountOmittedRows(), "certificate")} "
            + $"to expire is {first.ReadString("file")}, "
            + $"{(first.ReadBoolean("expired") is true ? "which HAS expired" : string.Create(CultureInfo.InvariantCulture, $"in {first.ReadNumber("daysLeft"):0} days"))}.{DescribeUnavailable(result)}";
    }

    private static string DescribeServices(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows is [var service])
        {
            return $"{service.ReadString("name")} on {service.ReadString("node")} is {service.ReadString("activeState") ?? service.ReadString("state")} ({service.ReadString("state")}).";
        }

        var failed = rows.Where(r => r.ReadString("activeState") is "failed" || r.ReadString("state") is "failed")
            .ToList();
        var running = rows.Count(r => r.ReadString("state") is "running");
        return rows.Count == 0
            ? "Proxmox lists no such service."
            : $"{DescribeNodeScope(rows)}: {running} of {rows.Count} services are running; {(failed.Count == 0 ? "none failed" : $"these FAILED: {DisplayFormat.List(failed.Select(f => f.ReadString("name") ?? ""))}")}.{DescribeUnavailable(result)}";
    }

    // Rows of several nodes must not be counted as those of the first node.
    private static string DescribeNodeScope(IReadOnlyList<JsonElement> rows) =>
        DisplayFormat.List(
            rows.Select(r => r.ReadString("node") ?? "").Distinct(StringComparer.Ordinal),
            MaxListedProblems
        );

    private static string DescribeJournal(JsonElement result) =>
        $"Latest journal entries of "
        + $"{result.ReadString("node")}{(result.ReadString("unit") is { } unit ? $" ({unit})" : "")}:\n{string.Join('\n', result.ReadRows("lines").TakeLast(15).Select(l => PlainText.Shown(l.GetString() ?? "", 220)))}";

    private static string DescribePhysicalDisks(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows.Count == 0)
        {
            return $"No disks found.{DescribeUnavailable(result)}";
        }

        var failing = rows.Where(r =>
                r.ReadString("smartHealth") is { } health
                    && health is not ("PASSED" or "OK")
                    && !DiskHealth.IsUnknown(health)
                || r.ReadNumber("lifeLeftPercent") is < 10
                || r.ReadRows("smartWarnings").Count > 0
            )
            .ToList();
        var unknown = rows.Where(r =>
                DiskHealth.IsUnknown(r.ReadString("smartHealth"))
                || r.ReadElement("smartWarnings") is not { ValueKind: JsonValueKind.Array }
            )
            .Select(r => r.ReadString("device") ?? "")
            .ToList();
        var noneFailing =
            unknown.Count == 0 ? "all of them healthy" : $"with no SMART status for {DisplayFormat.List(unknown)}";
        var verb = rows.DistinctBy(r => r.ReadString("node")).Count() == 1 ? "has" : "have";
        return $"{DescribeNodeScope(rows)} {verb} {DisplayFormat.Pluralize(rows.Count, "disk")}, "
            + $"{(failing.Count == 0 ? noneFailing : $"and {DisplayFormat.List(failing.Select(DescribeDiskProblem))}")}: "
            + $"{DisplayFormat.List(rows.Select(r => $"{r.ReadString("device")} ({r.ReadString("model")}, {DisplayFormat.Size(r.ReadNumber("sizeBytes"))}{(r.ReadNumber("lifeLeftPercent") is { } l ? string.Create(CultureInfo.InvariantCulture, $", {l:0} % of its life left") : "")})"))}.{DescribeUnavailable(result)}";
    }

    private static string DescribeDiskProblem(JsonElement disk)
    {
        var health = disk.ReadString("smartHealth");
        var details = disk.ReadRows("smartWarnings").Select(warning => warning.GetString() ?? "").ToList();
        var state = details.Count > 0 && health is "PASSED" or "OK" ? "has a SMART warning" : $"is {health}";
        if (disk.ReadNumber("lifeLeftPercent") is { } lifeLeft and < 10)
        {
            details.Add(string.Create(CultureInfo.InvariantCulture, $"{lifeLeft:0} % of its life left"));
        }

        return $"{disk.ReadString("device")} {state}{(details.Count == 0 ? "" : $" ({string.Join(", ", details)})")}";
    }

    private static string DescribeZfsPools(JsonElement result)
    {
        var rows = result.ReadRows();
        return rows.Count == 0
            ? $"There are no ZFS pools.{DescribeUnavailable(result)}"
            : $"{DisplayFormat.List(rows.Select(r => $"{r.ReadString("name")} on {r.ReadString("node")} is {r.ReadString("health")}{DescribePoolErrors(r)} and {DisplayFormat.Percent(r.ReadNumber("allocatedBytes") / r.ReadNumber("sizeBytes"))} full{(r.ReadString("scan") is { } scan ? $" ({PlainText.Shown(scan, 100)})" : "")}"), 8, result.CountOmittedRows())}.{DescribeUnavailable(result)}";
    }

    private static string DescribePoolErrors(JsonElement pool)
    {
        if (ZfsHealth.HasDataErrors(pool.ReadString("errors")))
        {
            return " with unrepairable data errors";
        }

        return pool.ReadString("health") is "ONLINE" && pool.ReadRows("failedDevices").Count > 0
            ? " with device errors"
            : "";
    }

    private static string DescribeCeph(JsonElement result) =>
        result.ReadBoolean("installed") is false
            ? $"Ceph is not installed in {result.ReadString("cluster")}."
            : $"Ceph in {result.ReadString("cluster")} is {result.ReadString("health")}: "
                + $"{result.ReadNumber("osdsUp")} of {result.ReadNumber("osds")} OSDs up, "
                + $"{DisplayFormat.Usage(result.ReadNumber("usedBytes"), result.ReadNumber("totalBytes"))} "
                + $"used.{string.Concat(result.ReadRows("problems").Take(4).Select(p => $" {PlainText.Shown(p.ReadString("message") ?? p.ReadString("check") ?? "", 160)}."))}";

    private static string DescribeHighAvailability(JsonElement result)
    {
        var services = result.ReadRows("services");
        var abnormal = services
            .Where(s => s.ReadString("state") is not ("started" or "stopped" or "ignored" or "disabled"))
            .ToList();
        return services.Count == 0
            ? $"No guest in {result.ReadString("cluster")} is managed by high availability."
            : $"High availability manages {DisplayFormat.Pluralize(services.Count, "guest")} in {result.ReadString("cluster")}: "
                + $"{DisplayFormat.List(services.Select(s => $"{s.ReadString("guest")} {s.ReadString("state")} on {s.ReadString("node")}"), 8)}.{(abnormal.Count > 0 ? $" Needs attention: {DisplayFormat.List(abnormal.Select(o => o.ReadString("guest") ?? ""))}." : "")}";
    }

    private string DescribeReplication(JsonElement result)
    {
        var rows = result.ReadRows();
        return rows.Count == 0
            ? $"There are no replication jobs.{DescribeUnavailable(result)}"
            : $"{DisplayFormat.List(rows.Select(r => $"{r.ReadString("job")} to {r.ReadString("target")}: {DescribeReplicationState(r)}"), 8, result.CountOmittedRows())}.{DescribeUnavailable(result)}";
    }

    private string DescribeReplicationState(JsonElement job)
    {
        if (job.ReadBoolean("enabled") is false)
        {
            return "disabled";
        }

        return job.ReadNumber("failures") > 0
            ? $"FAILED {job.ReadNumber("failures")} times ({PlainText.Shown(job.ReadString("error") ?? "", 100)})"
            : $"last synced {DisplayFormat.Ago(job.ReadTimestamp("lastSyncAt"), now)}";
    }

    private static string DescribeNetwork(JsonElement result)
    {
        var rows = result.ReadRows();
        return rows.Count == 0
            ? $"No network interfaces found.{DescribeUnavailable(result)}"
            : $"{DisplayFormat.List(rows.Select(r => $"{r.ReadString("name")} on {r.ReadString("node")} ({r.ReadString("type")}{(r.ReadString("address") is { } address ? $", {address}" : "")}{(r.ReadBoolean("active") is true ? "" : ", not active")})"), 12, result.CountOmittedRows())}.{DescribeUnavailable(result)}";
    }
}

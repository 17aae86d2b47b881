using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Queries.Hardware;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the updates, services, disks and other details of nodes.</summary>
internal static class NodeDetailFormatter
{
    /// <summary>Returns null for the result of any other tool.</summary>
    public static string? Describe(string tool, JsonElement result) =>
        tool switch
        {
            "get_updates" => DescribeUpdates(result),
            "get_certificates" => DescribeCertificates(result),
            "get_services" => DescribeServices(result) + result.DescribeTruncation(),
            "get_journal" => DescribeJournal(result),
            "get_disks" => DescribePhysicalDisks(result) + result.DescribeTruncation(),
            "get_zfs_pools" => DescribeZfsPools(result),
            "get_ceph_status" => DescribeEachCluster(result, DescribeCeph),
            "get_node_temperature" => SensorFormatter.Describe(result),
            _ => null,
        };

    private static string DescribeEachCluster(JsonElement result, Func<JsonElement, string> describe)
    {
        var isList = result.ValueKind is JsonValueKind.Array || result.ReadElement("items") is not null;
        var clusters = isList ? result.ReadRows() : [result];
        return string.Join(' ', clusters.Select(describe)) + result.DescribeUnavailable();
    }

    private static string DescribeUpdates(JsonElement result)
    {
        var node = result.ReadString("node");
        if (result.ReadString("unknownBecause") is { } reason)
        {
            return $"It is unknown whether {node} is up to date. {reason}";
        }

        return result.ReadNumber("total") is 0
            ? $"{node} is up to date."
            : $"{node} has {DisplayFormat.Pluralize((int)(result.ReadNumber("total") ?? 0), "update")}, "
                + $"{result.ReadNumber("likelySecurity")} of them likely security-related: "
                + $"{DisplayFormat.List(result.ReadRows("packages").Select(p => p.ReadString("package") ?? ""), 8, result.CountOmittedRows())}.";
    }

    private static string DescribeCertificates(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows.Count == 0)
        {
            return "No certificates found.";
        }

        var first = rows[0];
        var expiry = first.ReadBoolean("expired") is true
            ? "which has expired"
            : string.Create(
                CultureInfo.InvariantCulture,
                $"in {Plural.Format(first.ReadNumber("daysLeft") ?? 0, "day")}"
            );
        var total = DisplayFormat.Pluralize(rows.Count + result.CountOmittedRows(), "certificate");
        return $"{first.ReadString("node")}: the first of {total} to expire is {first.ReadString("file")}, {expiry}."
            + result.DescribeUnavailable();
    }

    private static string DescribeServices(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows is [var service])
        {
            return $"{service.ReadString("name")} on {service.ReadString("node")} is "
                + $"{service.ReadString("activeState") ?? service.ReadString("state")} ({service.ReadString("state")}).";
        }

        var failed = rows.Where(r => r.ReadString("activeState") is "failed" || r.ReadString("state") is "failed")
            .ToList();
        var running = rows.Count(r => r.ReadString("state") is "running");
        var failures =
            failed.Count == 0
                ? "none failed"
                : $"these failed: {DisplayFormat.List(failed.Select(f => f.ReadString("name") ?? ""))}";
        return rows.Count == 0
            ? "Proxmox lists no such service."
            : $"{DescribeNodeScope(rows)}: {running} of {rows.Count} services are running; {failures}.{result.DescribeUnavailable()}";
    }

    // Rows of several nodes must not be counted as those of the first node.
    private static string DescribeNodeScope(IReadOnlyList<JsonElement> rows) =>
        DisplayFormat.List(
            rows.Select(r => r.ReadString("node") ?? "").Distinct(StringComparer.Ordinal),
            DisplayFormat.MaxListedProblems
        );

    private static string DescribeJournal(JsonElement result)
    {
        var unit = result.ReadString("unit") is { } name ? $" ({name})" : "";
        var lines = result.ReadRows("lines").TakeLast(15).Select(l => PlainText.Shown(l.GetString() ?? "", 220));
        var journal = $"{result.ReadString("node")}{unit}";
        if (result.ReadNumber("searched") is not { } searched)
        {
            return $"Latest journal entries of {journal}:\n{string.Join('\n', lines)}";
        }

        var estimate = result.ReadBoolean("priorityEstimated") is true
            ? ", with priorities estimated from the text"
            : "";
        return $"Matches in the last {DisplayFormat.Pluralize((int)searched, "journal line")} of {journal}{estimate}:\n"
            + string.Join('\n', lines.DefaultIfEmpty("None."));
    }

    private static string DescribePhysicalDisks(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows.Count == 0)
        {
            return $"No disks found.{result.DescribeUnavailable()}";
        }

        var failing = rows.Where(r =>
                r.ReadString("smartHealth") is { } health
                    && health is not ("PASSED" or "OK")
                    && !DiskHealth.IsUnknown(health)
                || r.ReadNumber("lifeLeftPercent") is < 10
                || r.ReadRows("smartWarnings").Count > 0
                || r.ReadRows("poolWarnings").Count > 0
            )
            .ToList();
        var unknown = rows.Where(r =>
                DiskHealth.IsUnknown(r.ReadString("smartHealth"))
                || r.ReadElement("smartWarnings") is not { ValueKind: JsonValueKind.Array }
            )
            .Select(r => r.ReadString("device") ?? "")
            .ToList();
        var hasPools = rows.All(r => r.ReadElement("poolWarnings") is { ValueKind: JsonValueKind.Array });
        var noneFailing = (unknown.Count, hasPools) switch
        {
            (0, true) => "all of them healthy",
            (0, false) => "which pass SMART, but whose pools could not be read",
            _ => $"with no SMART status for {DisplayFormat.List(unknown)}",
        };
        var verb = rows.DistinctBy(r => r.ReadString("node")).Count() == 1 ? "has" : "have";
        return $"{DescribeNodeScope(rows)} {verb} {DisplayFormat.Pluralize(rows.Count, "disk")}, "
            + $"{(failing.Count == 0 ? noneFailing : $"and {DisplayFormat.List(failing.Select(DescribeDiskProblem))}")}: "
            + $"{DisplayFormat.List(rows.Select(FormatDisk))}.{DescribeLosses(failing.Count > 0 ? failing : rows)}{result.DescribeUnavailable()}";

        static string FormatDisk(JsonElement row)
        {
            var life = row.ReadNumber("lifeLeftPercent") is { } percent
                ? string.Create(CultureInfo.InvariantCulture, $", {percent:0}% of its life left")
                : "";
            var size = Sizes.Format(row.ReadNumber("sizeBytes"));
            return $"{row.ReadString("device")} ({row.ReadString("model")}, {size}{life})";
        }
    }

    private static string DescribeLosses(IEnumerable<JsonElement> disks) =>
        string.Concat(
            disks
                .Where(disk => disk.ReadString("ifLost") is not null)
                .GroupBy(disk => disk.ReadString("ifLost"), disk => disk.ReadString("device") ?? "")
                .Take(4)
                .Select(same => $" If {string.Join(" or ", same)} fails: {same.Key}")
        );

    private static string DescribeDiskProblem(JsonElement disk)
    {
        var health = disk.ReadString("smartHealth");
        var details = disk.ReadRows("smartWarnings").Select(warning => warning.GetString() ?? "").ToList();
        var inPools = disk.ReadRows("poolWarnings").Select(warning => warning.GetString() ?? "").ToList();
        var state = health switch
        {
            not ("PASSED" or "OK") when !DiskHealth.IsUnknown(health) => $"is {health}",
            _ when details.Count > 0 => "has a SMART warning",
            _ when inPools.Count > 0 => "has a fault",
            _ => "is nearly worn out",
        };
        details.AddRange(inPools);
        if (disk.ReadNumber("lifeLeftPercent") is { } lifeLeft and < 10)
        {
            details.Add(string.Create(CultureInfo.InvariantCulture, $"{lifeLeft:0}% of its life left"));
        }

        return $"{disk.ReadString("device")} {state}{(details.Count == 0 ? "" : $" ({string.Join(", ", details)})")}";
    }

    private static string DescribeZfsPools(JsonElement result)
    {
        var rows = result.ReadRows();
        var causes = string.Concat(
            rows.Select(row => row.ReadString("cause")).OfType<string>().Take(2).Select(cause => $" {cause}")
        );
        return rows.Count == 0
            ? $"There are no ZFS pools.{result.DescribeUnavailable()}"
            : $"{DisplayFormat.List(rows.Select(FormatPool), 8, result.CountOmittedRows())}.{causes}{result.DescribeUnavailable()}";

        static string FormatPool(JsonElement row)
        {
            var health = row.ReadString("health") + DescribePoolErrors(row);
            var usage = DisplayFormat.Percent(row.ReadNumber("allocatedBytes") / row.ReadNumber("sizeBytes"));
            var scan = row.ReadString("scan") is { } text ? $" ({PlainText.Shown(text, 100)})" : "";
            return $"{row.ReadString("name")} on {row.ReadString("node")} is {health} and {usage} full{scan}";
        }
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
                + "used."
                + string.Concat(
                    result
                        .ReadRows("problems")
                        .Take(4)
                        .Select(p =>
                            $" {PlainText.Shown(p.ReadString("message") ?? p.ReadString("check") ?? "", 160)}."
                        )
                );
}

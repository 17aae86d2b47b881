using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the usage and content of storages.</summary>
internal sealed class StorageFormatter(Intent.ToolCalls intent)
{
    public string DescribeStorages(JsonElement result)
    {
        var rows = result
            .ReadRows()
            .Where(r => intent.Focus.Storage is null || r.ReadString("name") == intent.Focus.Storage)
            .ToList();
        var text = (intent.Focus, rows.Count) switch
        {
            ({ Threshold: { IsFraction: true } threshold }, _) => DescribeBeyondThreshold(rows, threshold),
            ({ Storage: { } name }, 0) => $"There is no storage named {name}.",
            (_, 0) => "There is no storage.",
            (_, <= 3) => string.Join(' ', rows.Select(DescribeStorage)),
            _ => DescribeStorageOverview(rows),
        };
        return text + result.DescribeUnavailable();
    }

    public static string DescribeStorageContent(IReadOnlyList<JsonElement> results)
    {
        var nonEmpty = results.Where(a => a.ReadRows().Count > 0).ToList();
        return nonEmpty.Count == 0
            ? $"No matching content on {DisplayFormat.List(results.Select(a => a.ReadString("storage") ?? ""))}."
            : string.Join(' ', nonEmpty.Select(FormatContent));

        static string FormatContent(JsonElement result)
        {
            var volumes = result
                .ReadRows()
                .OrderByDescending(r => r.ReadNumber("sizeBytes"))
                .Select(r =>
                    $"{(r.ReadString("volume") ?? "").Split('/')[^1]} ({Sizes.Format(r.ReadNumber("sizeBytes"))})"
                );
            return $"On {result.ReadString("storage")}{result.InCluster()}: {DisplayFormat.List(volumes, DisplayFormat.MaxListed, result.CountOmittedRows())}."
                + (result.ReadString("partial") is { } partial ? $" {partial}" : "");
        }
    }

    public static string DescribeUsage(JsonElement result)
    {
        var uses = result.ReadRows().ToLookup(use => use.ReadString("kind") is "snapshot");
        var largest = uses[false]
            .Select(use =>
                $"{GetPrefix(use)}{use.ReadString("description")} with {Sizes.Format(use.ReadNumber("sizeBytes"))}"
            );
        var snapshots = uses[true]
            .Select(use =>
                $"{use.ReadString("description")}{(use.ReadBoolean("createdByJarvis") is true ? " by Jarvis" : "")}"
            );
        var storage = $"{result.ReadString("storage")}{result.InCluster()}";
        var notShown = (int)(result.ReadNumber("notShown") ?? 0);
        string?[] sentences =
        [
            uses.Contains(false)
                ? $"The largest uses of {storage}: {DisplayFormat.List(largest, DisplayFormat.MaxListed, notShown)}."
                : $"Proxmox lists no volumes on {storage}.",
            uses.Contains(true) ? $"Snapshots: {DisplayFormat.List(snapshots, DisplayFormat.MaxListed)}." : null,
            .. result.ReadRows("notes").Concat(result.ReadRows("advice")).Select(text => text.ToString()),
        ];
        return string.Join(' ', sentences.OfType<string>());

        static string GetPrefix(JsonElement use) =>
            use.ReadString("kind") is "orphanedDisk" ? "the orphaned disk " : "";
    }

    public string DescribeTemplates()
    {
        var templates = intent.Focus.Templates.Select(t => $"{t.Guest.DisplayName} on {t.Guest.Node}").ToList();
        return templates.Count == 0
            ? ""
            : $" Guest templates: {DisplayFormat.List(templates, DisplayFormat.MaxListed)}.";
    }

    private static string DescribeBeyondThreshold(List<JsonElement> rows, UsageThreshold threshold)
    {
        var matching = rows.Where(r =>
                threshold.IsUpperLimit ? GetUsedFraction(r) < threshold.Value : GetUsedFraction(r) > threshold.Value
            )
            .OrderByDescending(GetUsedFraction)
            .Select(r => $"{FormatStorageName(r)} ({DisplayFormat.Percent(GetUsedFraction(r))})")
            .ToList();
        var subject = matching.Count switch
        {
            0 => "No storage is",
            1 => $"{matching[0]} is",
            _ => $"{DisplayFormat.List(matching)} are",
        };
        return $"{subject} {(threshold.IsUpperLimit ? "less" : "more")} than {DisplayFormat.Percent(threshold.Value)} full.";
    }

    internal static string DescribeStorage(JsonElement row)
    {
        if (IsAvailableWithoutSize(row))
        {
            return $"{FormatStorageName(row)} is available, but reports no size.";
        }

        var used = row.ReadNumber("usedBytes");
        var total = row.ReadNumber("totalBytes");
        return row.ReadString("status") is "available"
            ? $"{FormatStorageName(row)} is {DisplayFormat.Percent(used / total)} full: "
                + $"{Sizes.Format(used)} of {Sizes.Format(total)}, {Sizes.Format(total - used)} free."
            : $"{FormatStorageName(row)} is not available.";
    }

    private static string DescribeStorageOverview(List<JsonElement> rows)
    {
        var fullCount = rows.Count(r => GetUsedFraction(r) > 0.9);
        var subject =
            fullCount == 0 ? "No storage is" : DisplayFormat.Pluralize(fullCount, "storage is", "storages are");
        var usages = rows.OrderByDescending(r => GetUsedFraction(r) ?? 0)
            .Select(r => $"{FormatStorageName(r)} {FormatUsage(r)}");
        return $"{subject} nearly full. {DisplayFormat.List(usages)}.";

        static string FormatUsage(JsonElement row)
        {
            if (IsAvailableWithoutSize(row))
            {
                return "(reports no size)";
            }

            var used = row.ReadNumber("usedBytes");
            var total = row.ReadNumber("totalBytes");
            return row.ReadString("status") is "available"
                ? $"{DisplayFormat.Percent(used / total)} ({Sizes.Format(total - used)} free of {Sizes.Format(total)})"
                : "(not available)";
        }
    }

    /// <summary>A plain iSCSI target reports a size of 0.</summary>
    private static bool IsAvailableWithoutSize(JsonElement row) =>
        row.ReadString("status") is "available" && row.ReadNumber("totalBytes") is 0;

    private static double? GetUsedFraction(JsonElement row) =>
        row.ReadNumber("usedBytes") / row.ReadNumber("totalBytes");

    private static string FormatStorageName(JsonElement row) =>
        row.ReadString("name") + (row.ReadString("node") is { } node ? $" on {node}" : "") + row.InCluster();
}

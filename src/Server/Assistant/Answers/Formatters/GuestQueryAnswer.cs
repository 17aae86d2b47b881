using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Writes the answer to a <see cref="GuestQuery"/> from the tool results.</summary>
internal sealed class GuestQueryAnswer(GuestQuery query, IReadOnlyList<ClusterView> clusters, DateTimeOffset now)
{
    private const int MaxListed = 32;
    private const int MaxListedNodes = 12;
    private const int MaxRanked = 5;

    /// <param name="answers">The results, in the order of the calls.</param>
    public string Describe(IReadOnlyList<ToolAnswer> answers)
    {
        if (query.Guests.Count == 0)
        {
            return $"There are no {query.Scope}.";
        }

        var results = query.ToolPerGuest is null ? FindRows(answers) : answers.Select(GetResult);
        var labelsGuests =
            query.Property is not GuestProperty.Node && query.Guests.DistinctBy(g => g.Cluster).Count() > 1;
        var names = query.Guests.Select(g =>
            labelsGuests && ClusterNames.Find(clusters, g.Cluster) is { } label
                ? $"{g.Guest.Name} in {label}"
                : g.Guest.Name
        );
        var all = names.Zip(results, (name, result) => (Name: name, Result: result)).ToList();
        var available = all.Where(g => g.Result is not null).Select(g => (g.Name, g.Result!.Value)).ToList();
        var unavailable = all.Where(g => g.Result is null).Select(g => g.Name).ToList();
        var note = unavailable.Count == 0 ? "" : $"Could not read {DisplayFormat.List(unavailable)}.";
        return available.Count == 0 ? note : $"{Describe(available)} {note}".TrimEnd();
    }

    private static JsonElement? GetResult(ToolAnswer answer) =>
        answer.Status is ToolStatus.Completed ? answer.Result : null;

    private IEnumerable<JsonElement?> FindRows(IReadOnlyList<ToolAnswer> answers)
    {
        var rows = answers
            .SelectMany(a => GetResult(a)?.ReadRows() ?? [])
            .ToLookup(r => $"{r.ReadString("cluster")}/{r.ReadString("vmid")}", r => (JsonElement?)r);
        return query.Guests.Select(g => rows[$"{g.Cluster}/{g.Guest.Vmid}"].FirstOrDefault());
    }

    private string Describe(List<(string Name, JsonElement Result)> guests)
    {
        return query.Property switch
        {
            GuestProperty.Autostart => Filter("set to start at boot", StartsAtBoot),
            GuestProperty.NoAutostart => Filter("not set to start at boot", r => !StartsAtBoot(r)),
            GuestProperty.Snapshots => Filter("with snapshots", r => r.ReadRows().Count > 0, DescribeSnapshots),
            GuestProperty.NoSnapshots => Filter("without snapshots", r => r.ReadRows().Count == 0),
            GuestProperty.Locked => Filter("locked", r => r.ReadString("lock") is not null, r => r.ReadString("lock")),
            GuestProperty.Untagged => Filter("without tags", r => r.ReadRows("tags").Count == 0),
            GuestProperty.Addresses => List(r => JoinValues(r, "addresses") ?? "no address known"),
            GuestProperty.Tags => List(r => JoinValues(r, "tags") ?? "no tags"),
            GuestProperty.Id => List(r => r.ReadString("vmid")),
            GuestProperty.Node => DescribeByNode(guests),
            GuestProperty.Name => List(r => $"{r.ReadString("status")} on {r.ReadString("node")}"),
            _ => DescribeNumbers(guests),
        };

        string List(Func<JsonElement, string?> detail) =>
            $"{DisplayFormat.Capitalize(query.Scope)} ({guests.Count}): {Join(guests, detail)}.";

        string Filter(string condition, Func<JsonElement, bool> matches, Func<JsonElement, string?>? detail = null)
        {
            var found = guests.FindAll(g => matches(g.Result));
            return $"{DisplayFormat.Capitalize(query.Scope)} {condition} ({found.Count} of {guests.Count}): {Join(found, detail)}.";
        }
    }

    private string DescribeByNode(List<(string Name, JsonElement Result)> guests)
    {
        var nodes = guests
            .GroupBy(g => g.Result.ReadString("node") + g.Result.InCluster())
            .OrderByDescending(node => node.Count())
            .Select(node => $"{node.Key} has {node.Count()} ({Join(node, null)})");
        var list = nodes.ToList();
        var more =
            list.Count > MaxListedNodes
                ? $"; and {DisplayFormat.Pluralize(list.Count - MaxListedNodes, "more node")}"
                : "";
        return $"{DisplayFormat.Capitalize(query.Scope)} by node: {string.Join("; ", list.Take(MaxListedNodes))}{more}.";
    }

    private string DescribeNumbers(List<(string Name, JsonElement Result)> guests)
    {
        var label = query.Property switch
        {
            GuestProperty.Cores => "assigned cores",
            GuestProperty.Memory => "assigned memory",
            _ => "uptime",
        };
        var known = guests
            .Where(g => GetValue(g.Result) is not null)
            .OrderByDescending(g => GetValue(g.Result))
            .ToList();
        var scope = DisplayFormat.Capitalize(query.Scope);
        var running = known.Where(g => g.Result.ReadString("status") is "running");
        return query.Operation switch
        {
            GuestOperation.Above =>
                $"{scope} with {label} above {Format(query.Threshold)}: {List(known.Where(g => GetValue(g.Result) > query.Threshold))}.",
            GuestOperation.Below =>
                $"{scope} with {label} below {Format(query.Threshold)}: {List(known.Where(g => GetValue(g.Result) < query.Threshold))}.",
            GuestOperation.Total when query.Property is not GuestProperty.Uptime =>
                $"Total {label} of {known.Count} {query.Scope}: {Sum(known)}, of which running guests have {Sum(running)}.",
            GuestOperation.Most => $"{scope} by {label}, highest first: {List(known.Take(MaxRanked))}.",
            GuestOperation.Least =>
                $"{scope} by {label}, lowest first: {List(known.AsEnumerable().Reverse().Take(MaxRanked))}.",
            _ => $"{scope} by {label}: {List(known)}.",
        };

        string List(IEnumerable<(string Name, JsonElement Result)> subset) => Join(subset, r => Format(GetValue(r)));

        string Sum(IEnumerable<(string Name, JsonElement Result)> subset) =>
            Format(subset.Sum(g => GetValue(g.Result)));
    }

    private double? GetValue(JsonElement row) =>
        query.Property switch
        {
            GuestProperty.Cores => row.ReadNumber("cores"),
            GuestProperty.Memory => row.ReadNumber("maxMemoryBytes"),
            _ => row.ReadString("status") is "running" ? (now - row.ReadTimestamp("startedAt"))?.TotalSeconds : null,
        };

    private string Format(double? value) =>
        query.Property switch
        {
            GuestProperty.Cores => string.Create(CultureInfo.InvariantCulture, $"{value:0.#}"),
            GuestProperty.Memory => Sizes.Format(value),
            _ => Durations.Format(TimeSpan.FromSeconds(value ?? 0)),
        };

    private string DescribeSnapshots(JsonElement snapshots) =>
        string.Join(
            ", ",
            snapshots
                .ReadRows()
                .Select(s => $"{s.ReadString("name")} from {Timestamps.FormatAgo(s.ReadTimestamp("at"), now)}")
        );

    private static bool StartsAtBoot(JsonElement config) => config.ReadElement("settings")?.ReadString("onboot") is "1";

    private static string? JoinValues(JsonElement row, string name) =>
        row.ReadRows(name) is { Count: > 0 } values ? string.Join(", ", values.Select(v => v.GetString())) : null;

    private static string Join(
        IEnumerable<(string Name, JsonElement Result)> guests,
        Func<JsonElement, string?>? detail
    ) => DisplayFormat.List(guests.Select(g => detail is null ? g.Name : $"{g.Name} ({detail(g.Result)})"), MaxListed);
}

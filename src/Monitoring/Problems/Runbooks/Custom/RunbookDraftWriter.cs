using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>A tool call from the audit log, with its canonical arguments.</summary>
internal sealed record RecordedCall(Tool Tool, JsonObject Arguments);

/// <summary>Writes the YAML of a runbook that repeats the calls of a job, or those with which a user fixed an incident.</summary>
internal static partial class RunbookDraftWriter
{
    private static readonly JsonSerializerOptions ValueFormat = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Whether a call was made in the incident's cluster and, for a guest, on that guest or its node.</summary>
    public static bool IsRelated(Incident incident, RecordedCall call)
    {
        if (call.Arguments["cluster"]?.ToString() != incident.Cluster)
        {
            return false;
        }

        if (ResourceRef.Parse(incident.Target) is not { Kind: ResourceKind.Guest, Id: var vmid })
        {
            return true;
        }

        return call.Arguments["guest"] is { } guest
            ? guest.ToString() == vmid
            : incident.Node is not null && call.Arguments["node"]?.ToString() == incident.Node;
    }

    public static string Write(Incident incident, IReadOnlyList<RecordedCall> calls)
    {
        var parts = incident.Target.Split('/');
        var kind = parts[0];
        var id = parts[^1];
        var suffix = string.Concat(id.ToLowerInvariant().Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-').Take(30));
        List<string> lines =
        [
            $"# Drafted from the actions taken during the incident of {Timestamps.FormatIso(incident.OpenedAt)}.",
            $"name: fix-{incident.Kind}-{suffix}",
            "trigger:",
            $"  alert: {incident.Kind}",
            "  selector:",
            $"    clusters: [{Format(incident.Cluster)}]",
        ];
        if (kind is "guest" or "node" or "storage")
        {
            lines.Add($"    {kind}s: [{(kind is "guest" ? id : Format(id))}]");
        }

        return AddSteps(lines, calls, FindPlaceholder);

        string? FindPlaceholder(string name, JsonNode value) =>
            name switch
            {
                "guest" when kind is "guest" && value.ToString() == id => "${guest}",
                "storage" when kind is "storage" && value.ToString() == id => "${storage}",
                "node" when value.ToString() == incident.Node => "${node}",
                _ => null,
            };
    }

    /// <summary>Writes the steps of a job. The user must choose the alert, so the draft is not valid yet.</summary>
    public static string Write(string title, IReadOnlyList<RecordedCall> calls)
    {
        var name = NameSeparators().Replace(title.ToLowerInvariant(), "-").Trim('-');
        var allowed = calls.Where(call => RunbookTools.IsAllowed(call.Tool)).ToList();
        var clusters = calls.Select(call => call.Arguments["cluster"]).OfType<JsonNode>().Select(Format).Distinct();
        var guests = calls
            .Select(call => call.Arguments["guest"])
            .OfType<JsonNode>()
            .Select(Format)
            .Distinct()
            .ToList();
        List<string> lines =
        [
            .. calls.Except(allowed).Select(call => $"# Left out, because a runbook cannot run it: {call.Tool.Name}"),
            $"name: {$"job-{name[..Math.Min(name.Length, 30)]}".TrimEnd('-')}",
            "trigger:",
            "  alert: choose-an-alert",
            "  selector:",
            $"    clusters: [{string.Join(", ", clusters)}]",
            .. guests is [var only] ? (string[])[$"    guests: [{only}]"] : [],
        ];
        return AddSteps(lines, allowed, (argument, _) => argument is "guest" && guests.Count == 1 ? "${guest}" : null);
    }

    private static string AddSteps(
        List<string> lines,
        IReadOnlyList<RecordedCall> calls,
        Func<string, JsonNode, string?> findPlaceholder
    )
    {
        lines.Add("steps:");
        foreach (var call in calls)
        {
            lines.Add($"  - tool: {call.Tool.Name}");
            var arguments = call
                .Arguments.Where(argument => IsNeeded(call.Tool, argument.Key, argument.Value))
                .Select(argument => $"      {argument.Key}: {FormatArgument(call.Tool, argument.Key, argument.Value!)}")
                .ToList();
            if (arguments.Count > 0)
            {
                lines.AddRange(["    args:", .. arguments]);
            }
        }

        lines.AddRange(["verify:", "  timeout: 5m", "approval: always", ""]);
        return string.Join('\n', lines);

        // A second snapshot cannot have the same name.
        string FormatArgument(Tool tool, string name, JsonNode value) =>
            (tool.Name, name) is ("create_snapshot", "name")
                ? "fix-${time}"
                : findPlaceholder(name, value) ?? Format(value);
    }

    private static bool IsNeeded(Tool tool, string name, JsonNode? value) =>
        value is not null
        && RunbookTools.GetArgumentSchema(tool)["properties"]![name] is { } parameter
        && !JsonNode.DeepEquals(parameter["default"], value);

    // JSON is valid YAML and has no line breaks, so a value cannot add keys or steps.
    private static string Format(JsonNode value) => PlainText.Stripped(value.ToJsonString(ValueFormat));

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NameSeparators();
}

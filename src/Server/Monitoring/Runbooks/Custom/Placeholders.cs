using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Monitoring.Runbooks.Custom;

/// <summary>
/// The values of the placeholders in a step's arguments. They are identifiers only: names, notes and alert texts can
/// be written by others, so they never become arguments.
/// </summary>
internal sealed partial record Placeholders(int? Guest, string? Node, string? Storage, DateTimeOffset? Time)
{
    public static IReadOnlyList<string> Names { get; } = ["guest", "node", "storage", "time"];

    /// <summary>Stands in for a real incident while a runbook is validated.</summary>
    public static Placeholders Example { get; } = new(100, "pve1", "local", DateTimeOffset.UnixEpoch);

    public static Placeholders FromContext(RunbookContext context) =>
        new(
            context.Guest?.Vmid,
            context.NodeName,
            context.Storage?.Name,
            context.OpenedAt ?? context.Snapshot.View.Header.ObservedAt
        );

    /// <summary>Returns the names of the placeholders in the arguments that have no value.</summary>
    public IEnumerable<string> FindMissing(JsonObject? arguments) =>
        Pattern()
            .Matches(arguments?.ToJsonString() ?? "")
            .Select(match => match.Groups["name"].Value)
            .Where(name => GetText(name) is null);

    /// <summary>Returns a copy of the arguments with the placeholders replaced.</summary>
    public JsonObject Expand(JsonObject? arguments) =>
        new((arguments ?? []).Select(entry => KeyValuePair.Create(entry.Key, ExpandValue(entry.Value))));

    private JsonNode? ExpandValue(JsonNode? value)
    {
        if (value?.GetValueKind() is not JsonValueKind.String)
        {
            return value switch
            {
                JsonObject mapping => Expand(mapping),
                JsonArray items => new JsonArray([.. items.Select(ExpandValue)]),
                _ => value?.DeepClone(),
            };
        }

        // A VMID must stay a number: the gate would read "100" as a guest's name.
        var text = (string)value!;
        return text is "${guest}" && Guest is { } vmid
            ? JsonValue.Create(vmid)
            : JsonValue.Create(Pattern().Replace(text, match => GetText(match.Groups["name"].Value) ?? match.Value));
    }

    private string? GetText(string name) =>
        name switch
        {
            "guest" => Guest?.ToString(CultureInfo.InvariantCulture),
            "node" => Node,
            "storage" => Storage,
            "time" => Time?.UtcDateTime.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture),
            _ => null,
        };

    // Lowercase only, so that ${HOME} in a shell command is left alone.
    [GeneratedRegex(@"\$\{(?<name>[a-z_.]+)\}")]
    private static partial Regex Pattern();
}

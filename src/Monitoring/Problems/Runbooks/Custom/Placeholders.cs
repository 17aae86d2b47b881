using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The values of the placeholders in a step's arguments. They are identifiers only: names, notes and alert texts can
/// be written by others, so they never become arguments.
/// </summary>
internal sealed partial record Placeholders(
    int? Guest,
    string? Node,
    string? Storage,
    DateTimeOffset? Time,
    string? App
)
{
    private const string AnyName = @"(?:guest|vmid|node|storage|time|app)\b";

    public static IReadOnlyList<string> Names { get; } = ["guest", "node", "storage", "time", "app"];

    /// <summary>Stands in for a real incident while a runbook is validated.</summary>
    public static Placeholders Example { get; } =
        new(100, "pve1", "local", DateTimeOffset.UnixEpoch, "lab~100~docker~web");

    public static Placeholders FromContext(RunbookContext context, RunbookTrigger trigger) =>
        new(
            context.Guest?.Vmid,
            context.NodeName,
            context.Storage?.Name,
            context.OpenedAt ?? context.Snapshot.View.Header.ObservedAt,
            trigger.FindApp(context)?.Id
        );

    /// <summary>Returns a placeholder in another syntax, such as <c>$guest</c> or <c>{{ guest }}</c>, or null.</summary>
    /// <param name="text">The value of an argument.</param>
    /// <param name="isCommand">Whether a shell reads the text, which has its own variables and braces.</param>
    public static string? FindMisspelled(string text, bool isCommand)
    {
        var rest = Pattern().Replace(text, "");
        if (!isCommand)
        {
            return OtherSyntax().Match(rest) is { Success: true } match ? match.Value : null;
        }

        var assigned = ShellAssignment().Matches(rest).Select(match => match.Groups["name"].Value).ToList();
        return OtherSyntaxInCommand()
            .Matches(rest)
            .FirstOrDefault(match => !assigned.Contains(match.Groups["name"].Value))
            ?.Value;
    }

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
            "app" => App,
            "time" => Time is { } time ? Timestamps.FormatForName(time) : null,
            _ => null,
        };

    // Lowercase only, so that ${HOME} in a shell command is left alone.
    [GeneratedRegex(@"\$\{(?<name>[a-z_.]+)\}")]
    private static partial Regex Pattern();

    [GeneratedRegex(
        $@"\$\{{[^}}]*\}}?|\$\(?{AnyName}\)?|\{{\{{?\s*\$?{AnyName}[.\w]*\s*\}}\}}?|%{AnyName}%|<{AnyName}>",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex OtherSyntax();

    [GeneratedRegex($@"\$(?<name>{AnyName})|\$?\{{\{{\s*{AnyName}\s*\}}\}}|\$\{{(?: +{AnyName} *|{AnyName} +)\}}")]
    private static partial Regex OtherSyntaxInCommand();

    [GeneratedRegex(@"\b(?<name>[a-z]+)=|\b(?:for|read(?: +-\w+)*)(?: +(?<name>[a-z]+))")]
    private static partial Regex ShellAssignment();
}

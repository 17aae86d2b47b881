using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;
using static System.FormattableString;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>
/// Renders any tool result as Markdown. Property names become labels, and numbers get the units that
/// <paramref name="resultType"/> declares. Internal identifiers are left out.
/// </summary>
internal sealed partial class ResultRenderer(IReadOnlyList<ClusterView> clusters, DateTimeOffset now, Type? resultType)
{
    private const int MaxRows = 8;
    private const int MaxNestedRows = 4;
    private const int MaxValueLength = 240;
    private const int MaxBlockLength = 3_000;
    private const int MaxLabelLength = 80;
    private const int MaxDepth = 3;

    private static readonly string[] TitleProperties =
    [
        "title",
        "summary",
        "name",
        "text",
        "description",
        "comment",
        "what",
        "storage",
        "node",
        "source",
    ];
    private static readonly string[] UnitSuffixes =
    [
        "Bytes",
        "Seconds",
        "Percent",
        "Fraction",
        "Usd",
        "Micros",
        "BytesPerSecond",
        "At",
    ];

    private readonly IReadOnlyDictionary<string, UnitKind> _units = ResultUnits.Get(resultType);

    /// <summary>If set, only the rows that mention one of these names are shown.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    public string Render(JsonElement result)
    {
        if (result.ValueKind is JsonValueKind.Array)
        {
            return RenderRows([.. result.EnumerateArray()], 0);
        }

        if (result.ValueKind is not JsonValueKind.Object)
        {
            return FormatValue("", result, 0) ?? "No results.";
        }

        var facts = new List<string>();
        var sections = new List<string>();
        foreach (var (name, value) in GetProperties(result))
        {
            if (name is "items" && result.ReadRows() is [var only] && GetProperties(only).Any(p => HasRows(p.Value)))
            {
                sections.Add(Render(only));
            }
            else if (name is "items")
            {
                sections.Add(RenderRows(result.ReadRows(), result.CountOmittedRows()));
            }
            else if (name is "clusters" && value.ValueKind is JsonValueKind.Array)
            {
                sections.AddRange(value.EnumerateArray().Select(Render));
            }
            else if (HasRows(value))
            {
                var rows = RenderRows([.. value.EnumerateArray()], 0);
                sections.Add(rows.Length == 0 ? "" : $"**{DisplayFormat.Capitalize(GetLabel(name))}**\n{rows}");
            }
            else if (value.ValueKind is JsonValueKind.String && value.GetString()!.Contains('\n'))
            {
                sections.Add(RenderBlock(value.GetString()!));
            }
            else if (FormatValue(name, value, 1) is { } text)
            {
                facts.Add($"- {DisplayFormat.Capitalize(GetLabel(name))}: {text}");
            }
        }

        var parts = sections.Prepend(string.Join('\n', facts)).Append(result.DescribeUnavailable().Trim());
        return string.Join("\n\n", parts.Where(part => part.Length > 0).DefaultIfEmpty("No results."));
    }

    public string DescribeRow(JsonElement row) => FormatValue("", row, 1) ?? "";

    public string GetRowLabel(JsonElement row) =>
        PlainText.Shown(
            FindTitle(row) is { } title ? FormatText(title, row.ReadString(title)!) : DescribeRow(row),
            MaxLabelLength
        );

    private static bool HasRows(JsonElement value) =>
        value.ValueKind is JsonValueKind.Array
        && value.EnumerateArray().Any(row => row.ValueKind is JsonValueKind.Object || row.ToString().Contains(' '));

    private static string RenderBlock(string text)
    {
        var lines = text[..Math.Min(text.Length, MaxBlockLength)].TrimEnd().Split('\n');
        var content = string.Join('\n', lines.Select(line => $"    {PlainText.Shown(line, MaxValueLength)}"));
        return $"Content:\n\n{content}{(text.Length > MaxBlockLength ? "\n\nThe rest is not shown." : "")}";
    }

    // A row without a name is known by its ID, such as that of a storage, unless the ID means nothing to a user.
    private static string? FindTitle(JsonElement row) =>
        Array.Find(TitleProperties, name => row.ReadString(name) is { Length: > 0 })
        ?? (row.ReadString("id") is { } id && !OpaqueId().IsMatch(id) ? "id" : null);

    private static string GetLabel(string name)
    {
        var suffix = Array.Find(UnitSuffixes, s => name.EndsWith(s, StringComparison.Ordinal)) ?? "";
        var words = WordBoundary().Replace(name[..^suffix.Length], " ").Replace('_', ' ').ToLowerInvariant();
        return Acronym().Replace(words, match => match.Value.ToUpperInvariant());
    }

    private string RenderRows(IReadOnlyList<JsonElement> rows, int omitted)
    {
        var shown = rows.Select(DescribeRow)
            .Where(text => text.Length > 0 && (Names.Count == 0 || Names.Any(text.Mentions)))
            .ToList();
        var more = Math.Max(0, shown.Count - MaxRows) + omitted;
        var lines = shown.Take(MaxRows).Concat(more > 0 ? [$"{more} more not shown"] : []).Select(text => $"- {text}");
        return shown.Count == 0 && Names.Count == 0 ? "No results." : string.Join('\n', lines);
    }

    private IEnumerable<(string Name, JsonElement Value)> GetProperties(JsonElement element) =>
        element.ValueKind is not JsonValueKind.Object
            ? []
            : element
                .EnumerateObject()
                .Where(p => !HiddenProperty().IsMatch(p.Name) && !(p.Name is "cluster" && clusters.Count <= 1))
                .Select(p => (p.Name, p.Value));

    private string? FormatValue(string name, JsonElement value, int depth) =>
        value.ValueKind switch
        {
            JsonValueKind.String when value.GetString() is { Length: > 0 } text => FormatText(name, text),
            JsonValueKind.Number => FormatNumber(name, value.GetDouble()),
            JsonValueKind.True => "yes",
            JsonValueKind.False when StateProperty().IsMatch(name) => "no",
            JsonValueKind.Array when depth <= MaxDepth && value.GetArrayLength() > 0 => DisplayFormat.List(
                value.EnumerateArray().Select(item => FormatNested(name, item, depth)).OfType<string>(),
                HasRows(value) ? MaxNestedRows : DisplayFormat.MaxListed
            ),
            JsonValueKind.Object when depth <= MaxDepth => FormatObject(value, depth),
            _ => null,
        };

    private string? FormatNested(string name, JsonElement value, int depth)
    {
        var text = FormatValue(name, value, depth + (value.ValueKind is JsonValueKind.Object ? 1 : 0));
        return text is not null && value.ValueKind is JsonValueKind.Object ? $"({text})" : text;
    }

    private string? FormatObject(JsonElement row, int depth)
    {
        var titleName = FindTitle(row);
        var title = titleName is null ? null : FormatText(titleName, row.ReadString(titleName)!);
        var isGuest = titleName is "name" && row.ReadNumber("vmid") is not null;
        var details = string.Join(
            ", ",
            from property in GetProperties(row)
            where
                property.Name != titleName
                && !(title is not null && property.Value.ToString() == title)
                && !(isGuest && property.Name is "vmid")
            let text = FormatNested(property.Name, property.Value, depth)
            where text is not null
            select $"{GetLabel(property.Name)} {text}"
        );
        string?[] parts = [isGuest ? $"{title} ({row.ReadString("vmid")})" : title?.TrimEnd('.'), details];
        return string.Join(": ", parts.Where(part => !string.IsNullOrEmpty(part))) is { Length: > 0 } line
            ? line
            : null;
    }

    private string FormatNumber(string name, double number) =>
        _units.GetValueOrDefault(name, UnitKind.Count) switch
        {
            UnitKind.Bytes => $"{(number < 0 ? "-" : "")}{Sizes.Format(Math.Abs(number))}",
            UnitKind.BytesPerSecond => $"{Sizes.Format(number)}/s",
            UnitKind.Seconds => Durations.Format(TimeSpan.FromSeconds(number)),
            UnitKind.Fraction => Invariant($"{number * 100:0.##}%"),
            UnitKind.Percent => Invariant($"{number:0.##}%"),
            UnitKind.Dollars => Invariant($"{number:0.00##} USD"),
            UnitKind.Microdollars => Invariant($"{number / 1_000_000:0.00##} USD"),
            UnitKind.Celsius => Invariant($"{number:0} °C"),
            UnitKind.Watts => Invariant($"{number:0} W"),
            UnitKind.Volts => Invariant($"{number:0} V"),
            UnitKind.Rpm => Invariant($"{number:0} RPM"),
            UnitKind.GuestId when FindGuest(number) is { } guest => guest,
            _ => Invariant($"{number:0.##}"),
        };

    private string FormatText(string name, string text)
    {
        if (
            Timestamp().IsMatch(text)
            && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
        )
        {
            return Timestamps.FormatRelative(time, now);
        }

        if (name is "cluster" && ClusterNames.Find(clusters, text) is { } cluster)
        {
            text = cluster;
        }

        if (name is "tool" or "kind" or "state" or "status" or "action" or "type" && Identifier().IsMatch(text))
        {
            return GetLabel(text);
        }

        var named = GuestReference()
            .Replace(TaskId().Replace(text, "a task"), match =>
                FindGuest(double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)) ?? match.Value
            );
        // Untrusted text must not become a link.
        return PlainText.Shown(named, MaxValueLength).Replace("](", "] (", StringComparison.Ordinal);
    }

    private string? FindGuest(double vmid) =>
        clusters.SelectMany(c => c.Guests).Where(g => g.Vmid == (long)vmid).ToList() is [var guest]
            ? $"{guest.Name} ({guest.Vmid})"
            : null;

    [GeneratedRegex(
        @"\A(?:ids?|key|upid|digest|verdict|unread|notShown|clusterLabel|args|arguments|link|incidents[A-Z][a-z]+|[a-z]+Ids?)\z"
    )]
    private static partial Regex HiddenProperty();

    /// <summary>Other flags that are false only say that something does not apply, and are left out.</summary>
    [GeneratedRegex(
        "enabled|active|health|ok$|pass|online|verif|reach|succe|fits|quor|complete|install|exists|valid|running",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex StateProperty();

    [GeneratedRegex("(?<=[a-z0-9])(?=[A-Z])")]
    private static partial Regex WordBoundary();

    [GeneratedRegex(@"\b(?:cpu|vm|vmid|ip|mac|ha|url|pbs|zfs|osd|vlan)\b")]
    private static partial Regex Acronym();

    [GeneratedRegex(@"\A[a-z][A-Za-z_]*\z")]
    private static partial Regex Identifier();

    [GeneratedRegex(@"\A[0-9]{4}-[0-9]{2}-[0-9]{2}T")]
    private static partial Regex Timestamp();

    [GeneratedRegex(@"\A[0-9]*\z|\AUPID:|[0-9a-f]{8}")]
    private static partial Regex OpaqueId();

    [GeneratedRegex(@"UPID:\S+")]
    private static partial Regex TaskId();

    [GeneratedRegex(@"\bguest/([0-9]{3,9})\b")]
    private static partial Regex GuestReference();
}

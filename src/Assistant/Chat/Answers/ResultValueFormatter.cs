using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Formats one value of a tool result by its type, its unit and the name of its field.</summary>
internal sealed partial class ResultValueFormatter(IReadOnlyList<ClusterView> clusters, DateTimeOffset now)
{
    private const int MaxTextLength = 1_000;

    private static readonly TimeSpan Recently = TimeSpan.FromMinutes(5);

    private readonly ResourceCells _resources = new(clusters);

    [GeneratedRegex(@"(?<![\w/])guest/(?<vmid>[0-9]{3,9})\b")]
    private static partial Regex GuestReference { get; }

    /// <summary>Returns null if there is nothing to show.</summary>
    /// <param name="node">The value.</param>
    /// <param name="format">Replaces the name of the field, or selects another form of a time or text.</param>
    public ResultCell? Format(ResultNode node, string? format = null)
    {
        ResultCell? cell = node.Json.ValueKind switch
        {
            _ when format is "key" => new(node.Member.Name),
            JsonValueKind.True => new("yes"),
            JsonValueKind.False => new("no"),
            JsonValueKind.Number when node.Member.Unit is UnitKind.GuestId || node.Member.Name is "vmid" or "guest" =>
                _resources.ForGuest(node, node.Json.ToString(), FindGuestName(node)),
            JsonValueKind.Number => ResultNumbers.Format(node),
            JsonValueKind.String when node.Member.ItemType == typeof(DateTimeOffset) => FormatTime(node, format),
            JsonValueKind.String when node.Json.GetString() is { Length: > 0 } text => FormatText(node, text, format),
            JsonValueKind.Object when format is not null => FormatList(GuestSettingText.ListDevices(format, node.Json)),
            JsonValueKind.Object when node.Member.IsDictionary => FormatDictionary(node),
            _ => null,
        };
        return cell is null ? null : cell with { Text = Sanitize(cell.Text) };
    }

    /// <summary>Untrusted text must not become a link, or start a line of its own.</summary>
    private static string Sanitize(string text) =>
        PlainText
            .Shown(text.Trim().ReplaceLineEndings(" ").Replace('\t', ' '), MaxTextLength)
            .Replace("](", "] (", StringComparison.Ordinal);

    /// <summary>A row that has a <c>guest</c> uses <c>name</c> for something in the guest, such as an app.</summary>
    private static string? FindGuestName(ResultNode node) =>
        node.Member.Name is "vmid"
            ? node.Parent!.Json.ReadString("guest") ?? node.Parent.Json.ReadString("name")
            : null;

    /// <summary>Proxmox reports a halted VM as running or paused, with the reason in another field.</summary>
    private static string? FindHalt(ResultNode status)
    {
        var state = status.Parent!.Json.ReadString("qmp") ?? status.Parent.Json.ReadString("halt");
        return HaltReasons.IsHalt(state) ? state : null;
    }

    private static ResultCell? FormatList(IEnumerable<string> items) =>
        items.ToList() is { Count: > 0 } list ? new(DisplayFormat.List(list)) : null;

    private static ResultCell FormatStatus(string text)
    {
        var words = ResultWords.FromIdentifier(text.TrimEnd('!'));
        return new(words) { Status = words.ToLowerInvariant() };
    }

    private ResultCell? FormatText(ResultNode node, string text, string? format) =>
        (format ?? node.Member.Name) switch
        {
            "guest" => _resources.ForGuest(node, text),
            "node" => _resources.ForNode(node, text),
            "storage" => _resources.ForStorage(node, text),
            "target" => _resources.ForTarget(node, text),
            "resource" => _resources.ForRow(node, text),
            "cluster" => new(ClusterNames.Find(clusters, text) ?? text),
            "origin" => new(ClusterNames.DescribeSource(clusters, text)),
            "tool" => new(ToolTitles.Describe(text.Replace("_scheduled", "", StringComparison.Ordinal))),
            "status" when FindHalt(node) is { } halt => new(HaltReasons.Describe(halt)) { Status = "paused" },
            "status" when node.Parent!.Json.ReadElement("template")?.ValueKind is JsonValueKind.True => new("template"),
            "mib" when long.TryParse(text, CultureInfo.InvariantCulture, out var mib) => new(Sizes.FormatMib(mib)),
            "setting" => new(GuestSettingText.Describe(node.Member.Name, text)),
            "retention" => new(new BackupRetention(text).ToString()),
            "scan" => new(PoolScan.Parse(text)?.Describe() ?? "none"),
            "words" or "camera" => new(ResultWords.FromIdentifier(text)),
            "sentence" => new(FormatProse(node, text.TrimEnd().TrimEnd('.')) + "."),
            "raw" => new(text),
            var name when ResultFields.IsState(name) => FormatStatus(FormatProse(node, text)),
            _ when node.Member.ItemType is { IsEnum: true } => new(ResultWords.FromIdentifier(text)),
            _ => new(FormatProse(node, text)),
        };

    private string FormatProse(ResultNode node, string text) =>
        GuestReference.Replace(InternalNames.ReplaceTaskIds(text), match =>
            _resources.ForGuest(node, match.Groups["vmid"].Value).Text
        );

    private ResultCell? FormatTime(ResultNode node, string? format)
    {
        // A device that has never changed reports the epoch.
        if (!node.Json.TryGetDateTimeOffset(out var time) || time <= DateTimeOffset.UnixEpoch)
        {
            return null;
        }

        var text = format switch
        {
            "time" => Timestamps.Format(time),
            "duration" => Durations.Format(now - time),
            "earlier" when now - time <= Recently => null,
            _ => Timestamps.FormatRelative(time, now),
        };
        return text is null ? null : new(text) { At = time };
    }

    /// <summary>Returns "4 running and 1 stopped" for counts by state.</summary>
    private ResultCell? FormatDictionary(ResultNode node) =>
        FormatList(
            from entry in node.GetChildren(ResultNode.AllEntries)
            select entry.Number is null
                ? $"{entry.Member.Name} {Format(entry, "raw")?.Text}"
                : $"{ResultNumbers.Format(entry)?.Text} {ResultWords.FromIdentifier(entry.Member.Name)}"
        );
}

using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Turns the identifiers in a tool result into words.</summary>
internal static partial class ResultWords
{
    private static readonly FrozenDictionary<string, string> Terms = new Dictionary<string, string>
    {
        ["at"] = "time",
        ["bytes"] = "size",
        ["dir"] = "directory",
        ["eth"] = "Ethernet",
        ["gc"] = "garbage collection",
        ["images"] = "VM disk",
        ["lvmthin"] = "LVM-thin",
        ["lxc"] = "container",
        ["net in"] = "incoming traffic",
        ["net out"] = "outgoing traffic",
        ["nvme"] = "NVMe",
        ["qemu"] = "VM",
        ["rootdir"] = "container disk",
        ["vmid"] = "guest",
        ["vztmpl"] = "container template",
        ["zfspool"] = "ZFS",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    [GeneratedRegex(@"\A[A-Za-z][A-Za-z_]*\z")]
    private static partial Regex Identifier { get; }

    [GeneratedRegex("(?<=[a-z0-9])(?=[A-Z])|_")]
    private static partial Regex WordBoundary { get; }

    [GeneratedRegex("(?<=.)(?:BytesPerSecond|Bytes|Seconds|Percent|Fraction|Usd|Micros|Celsius|At)$")]
    private static partial Regex UnitSuffix { get; }

    [GeneratedRegex(
        @"\b(?:cifs|cpu|dns|ha|hdd|http|id|ip|iso|lvm|mac|mtu|nfs|ok|osd|pbs|rbd|ssd|tcp|ups|url|vlan|vm|zfs)\b"
    )]
    private static partial Regex Acronym { get; }

    /// <summary>Returns "Last backup" for <c>lastBackupAt</c>.</summary>
    public static string GetLabel(string name) => DisplayFormat.Capitalize(Split(UnitSuffix.Replace(name, "")));

    /// <summary>Returns "on battery" for <c>onBattery</c>. Text that is no identifier is unchanged.</summary>
    public static string FromIdentifier(string text) => Identifier.IsMatch(text) ? Split(text) : text;

    public static string CountState(int count, string state) =>
        state switch
        {
            "error" or "warning" => $"{count} with {state}s",
            "template" => Plural.Format(count, state),
            _ => $"{count} {state}",
        };

    /// <summary>Returns a label as it is written within a sentence.</summary>
    public static string Uncapitalize(string label) =>
        label is [_, >= 'a', ..] and not "Proxmox VE" ? char.ToLowerInvariant(label[0]) + label[1..] : label;

    private static string Split(string identifier)
    {
        var words = WordBoundary.Replace(identifier, " ").ToLowerInvariant();
        return Terms.GetValueOrDefault(words) ?? Acronym.Replace(words, match => match.Value.ToUpperInvariant());
    }
}

using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Shows the arguments of a call that has no plan in words, instead of JSON.</summary>
internal static class ArgumentRows
{
    /// <summary>The words in argument names that users know differently.</summary>
    private static readonly FrozenDictionary<string, string> Words = new Dictionary<string, string>
    {
        ["cpu"] = "CPU",
        ["id"] = "ID",
        ["ip"] = "IP",
        ["kvm"] = "KVM",
        ["mac"] = "MAC",
        ["onboot"] = "start at boot",
        ["os"] = "OS",
        ["scsi"] = "SCSI",
        ["ssh"] = "SSH",
        ["vlan"] = "VLAN",
        ["vmid"] = "VMID",
        ["vmstate"] = "include RAM",
    }.ToFrozenDictionary();

    /// <summary>The units that end an argument's name.</summary>
    private static readonly FrozenDictionary<string, string> Units = new Dictionary<string, string>
    {
        ["gib"] = "GiB",
        ["mbps"] = "MB/s",
        ["mib"] = "MiB",
        ["s"] = "s",
    }.ToFrozenDictionary();

    /// <summary>Lists the arguments that differ from their defaults, except those that name a target.</summary>
    public static IEnumerable<Change> List(PreparedToolCall call)
    {
        var arguments = JsonNode.Parse(call.CanonicalArguments)!;
        return from pair in call.Tool.Parameters.Members.Zip(call.Values)
            let member = pair.First
            where pair.Second is not null && !pair.Second.Equals(member.Default)
            where member.Target is null && member.Type != typeof(ClusterKey)
            select CreateRow(member.Name, arguments[member.Name]);
    }

    private static Change CreateRow(string name, JsonNode? value)
    {
        var words = name.Split('_');
        var unit = words.Length > 1 ? Units.GetValueOrDefault(words[^1]) : null;
        var labelWords = unit is null ? words : words[..^1];
        var label = string.Join(' ', labelWords.Select(word => Words.GetValueOrDefault(word, word)));
        var text = Format(value);
        return new(char.ToUpperInvariant(label[0]) + label[1..], null, unit is null ? text : $"{text} {unit}");
    }

    private static string Format(JsonNode? value) =>
        value switch
        {
            null or JsonArray { Count: 0 } => "none",
            JsonObject { Count: 0 } => "no restriction",
            JsonArray items => string.Join(", ", items.Select(FormatItem)),
            JsonObject fields => string.Join(
                "; ",
                fields.Select(field => CreateRow(field.Key, field.Value).Describe())
            ),
            _ when value.GetValueKind() is JsonValueKind.True => "yes",
            _ when value.GetValueKind() is JsonValueKind.False => "no",
            _ => value.ToString(),
        };

    // Without quotes, an item with a comma would read as two.
    private static string FormatItem(JsonNode? item)
    {
        var text = Format(item);
        return item is JsonObject || text.Contains(',', StringComparison.Ordinal) ? $"“{text}”" : text;
    }
}

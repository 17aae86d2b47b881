using System.Collections.Frozen;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Converts a Proxmox response to settings that are stable between reads and contain no secrets.</summary>
internal static class ConfigNormalizer
{
    [Limit("Stored characters of a configuration value")]
    public const int MaxValueLength = 2_000;

    /// <summary>Runtime state, which changes without an edit.</summary>
    private static readonly FrozenSet<string> VolatileKeys = FrozenSet.Create(
        StringComparer.Ordinal,
        "active",
        "altnames",
        "digest",
        "exists",
        "lock",
        "parent",
        "priority",
        "running-nets-host-mtu",
        "runningcpu",
        "runningmachine",
        "vmstate"
    );

    /// <summary>Comma-separated sets, which Proxmox returns in no fixed order.</summary>
    private static readonly FrozenSet<string> UnorderedKeys = FrozenSet.Create(
        StringComparer.Ordinal,
        "content",
        "content-dirs",
        "nodes",
        "prune-backups"
    );

    /// <summary>Returns null if the response does not have the expected shape.</summary>
    public static ConfigSettings? Normalize(ConfigKind kind, JsonElement data) =>
        (kind, data.ValueKind) switch
        {
            (ConfigKind.Guest, JsonValueKind.Object) => new ConfigSettings(ReadSettings(data, "")),
            (ConfigKind.Network, JsonValueKind.Array) => new ConfigSettings(ReadSections(data, "iface")),
            (ConfigKind.Storage, JsonValueKind.Array) => new ConfigSettings(ReadSections(data, "storage")),
            (ConfigKind.Packages, JsonValueKind.Array) => new ConfigSettings(ReadPackages(data)),
            _ => null,
        };

    private static IEnumerable<KeyValuePair<string, string>> ReadSections(JsonElement rows, string nameKey) =>
        from row in rows.EnumerateArray()
        let name = GetText(row, nameKey)
        where name is not null
        from setting in ReadSettings(row, $"{name}/")
        where setting.Key != $"{name}/{nameKey}"
        select setting;

    // OldVersion is the installed version. Version is the candidate, which changes with the package lists.
    private static IEnumerable<KeyValuePair<string, string>> ReadPackages(JsonElement rows) =>
        from row in rows.EnumerateArray()
        let name = GetText(row, "Package")
        let version = GetText(row, "OldVersion")
        where name is not null && version is not null
        select KeyValuePair.Create(name, ShortText.Truncate(version, MaxValueLength));

    private static IEnumerable<KeyValuePair<string, string>> ReadSettings(JsonElement row, string prefix) =>
        row.EnumerateObject()
            .Where(property => !VolatileKeys.Contains(property.Name))
            .SelectMany(ReadProperty)
            .GroupBy(setting => setting.Key, setting => Clean(setting.Key, setting.Value), StringComparer.Ordinal)
            .Select(group =>
                KeyValuePair.Create(prefix + group.Key, ShortText.Truncate(string.Join("; ", group), MaxValueLength))
            );

    // A container's raw LXC options are a list of [key, value] pairs, in which keys can repeat.
    private static IEnumerable<(string Key, string Value)> ReadProperty(JsonProperty property)
    {
        // A storage's content-dirs is returned as an object.
        if (property.Value.ValueKind is JsonValueKind.Object)
        {
            var pairs = property.Value.EnumerateObject().Select(pair => $"{pair.Name}={pair.Value}");
            return [(property.Name, string.Join(',', pairs))];
        }

        if (property.Value.ValueKind is not JsonValueKind.Array)
        {
            return [(property.Name, property.Value.ToString())];
        }

        return property
            .Value.EnumerateArray()
            .Select(item =>
                item.ValueKind is JsonValueKind.Array && item.GetArrayLength() == 2
                    ? (item[0].ToString(), item[1].ToString())
                    : (property.Name, item.ToString())
            );
    }

    private static string Clean(string key, string value)
    {
        var text = UnorderedKeys.Contains(key)
            ? string.Join(',', value.Split(',').Order(StringComparer.Ordinal))
            : value;
        return SecretRedactor.Default.RedactStoredSetting(key, text).ReplaceLineEndings(" ").Trim();
    }

    private static string? GetText(JsonElement row, string name) =>
        row.ValueKind is JsonValueKind.Object
        && row.TryGetProperty(name, out var value)
        && value.ValueKind is JsonValueKind.String
            ? value.GetString()
            : null;
}

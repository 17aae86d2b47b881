using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// A configuration as flat key-value pairs. The keys of interfaces and storages have the form <c>SECTION/OPTION</c>,
/// such as <c>vmbr0/gateway</c>.
/// </summary>
internal sealed class ConfigSettings(IEnumerable<KeyValuePair<string, string>> values)
{
    [Limit("Stored settings of a configuration")]
    public const int MaxCount = 4_000;

    public IReadOnlyDictionary<string, string> Values { get; } =
        values
            .DistinctBy(pair => pair.Key, StringComparer.Ordinal)
            .OrderBy(pair => pair.Key, StringComparer.Ordinal)
            .Take(MaxCount)
            .ToDictionary(StringComparer.Ordinal);

    public static ConfigSettings Parse(string json) =>
        new(JsonSerializer.Deserialize(json, ChangesJson.Default.IReadOnlyDictionaryStringString)!);

    public static string GetSectionName(string key) => key.Split('/')[0];

    public string ToJson() => JsonSerializer.Serialize(Values, ChangesJson.Default.IReadOnlyDictionaryStringString);

    public ConfigSettings GetSection(string name) =>
        new(
            Values
                .Where(pair => pair.Key.StartsWith($"{name}/", StringComparison.Ordinal))
                .Select(pair => KeyValuePair.Create(pair.Key[(name.Length + 1)..], pair.Value))
        );

    public IReadOnlyList<ChangedSetting> GetChangesSince(ConfigSettings previous) =>
        [
            .. Values
                .Keys.Union(previous.Values.Keys, StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
                .Select(key => new ChangedSetting(
                    key,
                    previous.Values.GetValueOrDefault(key),
                    Values.GetValueOrDefault(key)
                ))
                .Where(setting => setting.Before != setting.After),
        ];

    public TextDiff GetDiffSince(ConfigSettings previous) => TextDiff.Create(previous.ToText(), ToText());

    private string ToText() =>
        string.Join(
            '\n',
            Values.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => $"{pair.Key}: {pair.Value}")
        );
}

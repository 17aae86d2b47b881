namespace Jarvis.Simulator.Engine;

/// <summary>The options of one configuration object, such as a storage, a mapping or a firewall rule.</summary>
internal sealed class ConfigSection : SortedDictionary<string, string>
{
    /// <summary>Joins the values of a repeated option.</summary>
    public const char ValueSeparator = '\n';

    public ConfigSection()
        : base(StringComparer.Ordinal) { }

    public ConfigSection(IEnumerable<KeyValuePair<string, string>> options)
        : base(options.ToDictionary(), StringComparer.Ordinal) { }

    /// <summary>The entries of an IP set, or the rules of a security group.</summary>
    public ConfigList Items { get; } = [];

    public string? Get(string key) => this.GetValueOrDefault(key);

    public string[] GetValues(string key) => Get(key)?.Split(ValueSeparator) ?? [];

    /// <summary>An empty value removes the option, because Proxmox does not write it to the file.</summary>
    public void Set(string key, string? value)
    {
        if (string.IsNullOrEmpty(value))
        {
            Remove(key);
        }
        else
        {
            this[key] = value;
        }
    }
}

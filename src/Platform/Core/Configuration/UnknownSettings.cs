namespace Jarvis.Platform.Core;

/// <summary>A key or variable that has no effect.</summary>
/// <param name="Message">Names the key and the setting that it probably means.</param>
/// <param name="IsProtection">Whether it is meant as a protection, which must not be dropped silently.</param>
internal sealed record UnknownSetting(string Message, bool IsProtection);

/// <summary>Finds keys and environment variables that look like settings but have no effect.</summary>
internal sealed class UnknownSettings(SettingsCatalog catalog)
{
    private const int MaxWarnings = 100;
    private const string PasswordFileVariable = "JARVIS_ADMIN_PASSWORD_FILE";

    private static readonly string[] Variables =
    [
        ConfigurationLoader.FileVariable,
        ConfigurationLoader.LauncherVariable,
        PasswordFileVariable,
    ];

    // Read by ASP.NET Core or by the loader, not by an options class.
    private static readonly string[] OtherSections =
    [
        "Logging",
        "Kestrel",
        "AllowedHosts",
        "environment",
        "webroot",
        PasswordFileVariable,
    ];

    /// <param name="configuration">The merged configuration. It includes unrelated variables, so only Jarvis's sections are checked.</param>
    /// <param name="variables">The names of all environment variables.</param>
    /// <param name="declared">The settings from files and flags, all of which are meant for Jarvis.</param>
    public IReadOnlyList<UnknownSetting> Find(
        IConfiguration configuration,
        IReadOnlyList<string> variables,
        IEnumerable<Setting> declared
    )
    {
        var merged = configuration
            .AsEnumerable()
            .Where(pair => pair.Value is not null && pair.Key.Contains(':', StringComparison.Ordinal))
            .Where(pair => catalog.HasSection(pair.Key.Split(':')[0]))
            .Select(pair => (pair.Key, Origin: ""));
        var prefixed = variables.Select(ConfigurationLoader.KeyOfVariable).OfType<string>();
        var keys = declared
            .Select(setting => (setting.Key, Origin: $" ({setting.Origin})"))
            .Concat(merged)
            .Concat(prefixed.Select(key => (Key: key, Origin: "")))
            .Where(entry => catalog.Find(entry.Key) is null && !IsReadElsewhere(entry.Key))
            .DistinctBy(entry => WithoutIndex(entry.Key), StringComparer.OrdinalIgnoreCase)
            .OrderBy(entry => entry.Key, StringComparer.OrdinalIgnoreCase)
            .Select(entry => Describe(entry.Key, catalog.Suggest(entry.Key), entry.Origin));
        var misspelt = variables.Order(StringComparer.Ordinal).Select(DescribeVariable).OfType<UnknownSetting>();
        return [.. keys.Concat(misspelt).OrderByDescending(setting => setting.IsProtection).Take(MaxWarnings)];
    }

    private static bool IsReadElsewhere(string key) =>
        OtherSections.Contains(key.Split(':')[0], StringComparer.OrdinalIgnoreCase)
        || key.StartsWith("OTEL_", StringComparison.OrdinalIgnoreCase);

    private static string WithoutIndex(string key) =>
        key.LastIndexOf(':') is var colon and > 0 && key[(colon + 1)..].All(char.IsAsciiDigit) ? key[..colon] : key;

    private static UnknownSetting Describe(string name, string? suggestion, string origin = "")
    {
        var printable = string.Concat(name.Take(200).Select(c => char.IsControl(c) ? '?' : c));
        var message = suggestion is null
            ? $"{printable} is not a setting; see docs/reference/configuration.md."
            : $"{printable} is not a setting; did you mean {suggestion}?";
        var meant = suggestion is null ? "" : ConfigurationLoader.KeyOfVariable(suggestion) ?? suggestion;
        return new(message + origin, SettingsCatalog.IsProtection(name) || SettingsCatalog.IsProtection(meant));
    }

    // Clients and scripts have variables of their own, such as JARVIS_TOKEN, so the prefix alone is not enough.
    private UnknownSetting? DescribeVariable(string name)
    {
        if (
            ConfigurationLoader.KeyOfVariable(name) is not null
            || Variables.Contains(name, StringComparer.OrdinalIgnoreCase)
            || name.Split(['_', '.'], StringSplitOptions.RemoveEmptyEntries) is not [var prefix, var section, ..]
            || EditDistance.IgnoringCase(prefix, "jarvis") > 2
        )
        {
            return null;
        }

        var variable = Variables.FirstOrDefault(v =>
            EditDistance.IgnoringCase(v, name) <= 2 || name.Equals(v + "_FILE", StringComparison.OrdinalIgnoreCase)
        );
        if (variable is not null || name.StartsWith("JARVIS_ADMIN_", StringComparison.OrdinalIgnoreCase))
        {
            return Describe(name, variable ?? PasswordFileVariable);
        }

        if (catalog.Suggest(name[prefix.Length..]) is { } key)
        {
            var spelling = key.Replace(":", "__", StringComparison.Ordinal).Replace('*', '0');
            return Describe(name, ConfigurationLoader.VariablePrefix + spelling);
        }

        return catalog.HasSection(section)
            ? Describe(name, null) with
            {
                IsProtection = SettingsCatalog.IsProtection($"{section}:"),
            }
            : null;
    }
}

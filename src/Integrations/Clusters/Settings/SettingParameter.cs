using System.Net;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The requests in which a parameter is allowed.</summary>
internal enum ParameterUse
{
    Any,
    Create,
    Edit,

    /// <summary>Only in the undo that restores a removed object.</summary>
    Undo,

    /// <summary>Proxmox returns it, and takes it in no request.</summary>
    Computed,
}

internal enum ParameterFormat
{
    Plain,

    /// <summary>Free text, which is untrusted.</summary>
    Text,
    Switch,

    /// <summary>A set of names, separated by commas.</summary>
    List,
    Vmids,

    /// <summary>Names in an order, separated by spaces.</summary>
    Words,

    /// <summary>A request repeats the parameter for each value.</summary>
    Many,

    /// <summary>A user types the value into the approval. A request has <see cref="SettingParameter.AskUser"/> in its place.</summary>
    Secret,

    /// <summary>SSH keys, which Proxmox stores URL-encoded.</summary>
    Keys,
    Folder,
    Cidr,
}

/// <summary>A row of <c>setting-parameters.tsv</c>.</summary>
internal sealed partial record SettingParameter(string Name, string Label, ParameterUse Use, ParameterFormat Format)
{
    public const string AskUser = "1";

    [Limit("Characters in the value of a Proxmox setting")]
    private const int MaxLength = 8000;

    /// <summary>A regular expression that narrows what the schema allows, or null.</summary>
    public string? Pattern { get; init; }

    /// <summary>The value that applies if the setting is absent. Null if it depends on other settings.</summary>
    public string? Default { get; init; }

    /// <summary>The storage types that have the parameter, each with "!" if it is required. Empty for all.</summary>
    public IReadOnlyList<string> Types { get; init; } = [];

    /// <summary>The privileges of which the token needs one, if the object's row names none.</summary>
    public IReadOnlyList<string> Privileges { get; init; } = [];

    /// <summary>Whether the parameter gives access to a guest's root account.</summary>
    public bool IsOrange { get; init; }

    /// <summary>Shown when the parameter is set.</summary>
    public PlanWarning? Warning { get; init; }

    [GeneratedRegex(@"\A[1-9][0-9]{2,8}\z")]
    private static partial Regex Vmid { get; }

    [GeneratedRegex(@"\A(?:/[\w@+][\w.@+\- ]*(?<! ))+\z")]
    private static partial Regex FolderPath { get; }

    public static bool IsFolder(string path) => FolderPath.IsMatch(path);

    /// <summary>Returns the values in the spelling that Proxmox stores. An empty list removes the setting.</summary>
    public IReadOnlyList<string> Normalize(IReadOnlyList<string> values)
    {
        var joined = string.Join(',', values).Trim();
        var items = joined.Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries).Distinct();
        IEnumerable<string> normalized = Format switch
        {
            ParameterFormat.Many => values.Select(value => value.Trim()),
            ParameterFormat.List or ParameterFormat.Vmids => [string.Join(',', items.Order(StringComparer.Ordinal))],
            ParameterFormat.Words => [string.Join(' ', items)],
            ParameterFormat.Switch or ParameterFormat.Secret => [NormalizeSwitch(joined)],
            ParameterFormat.Keys => [NormalizeKeys(string.Join('\n', values))],
            ParameterFormat.Folder => [joined.Length > 1 ? joined.TrimEnd('/') : joined],
            ParameterFormat.Cidr => [NormalizeNetwork(joined)],
            _ => [joined],
        };
        return [.. normalized.Where(value => value.Length > 0)];
    }

    /// <summary>Returns the end of a sentence about what is wrong with a normalized value, or null.</summary>
    public string? FindProblem(string value) =>
        Format switch
        {
            _ when value.Length > MaxLength => $"can have at most {MaxLength} characters",
            not ParameterFormat.Keys when value.Any(char.IsControl) => "must be one line",
            ParameterFormat.Secret when value != AskUser =>
                "is never passed here. Set it to true, and the user types it into the approval",
            ParameterFormat.Switch when value is not ("0" or "1") => "must be true or false",
            ParameterFormat.Vmids when !value.Split(',').All(Vmid.IsMatch) => "must be a list of VMIDs",
            ParameterFormat.Folder when !IsFolder(value) => "must be an absolute path without . or .. in it",
            _ when Pattern is not null && !Regex.IsMatch(value, $@"\A(?:{Pattern})\z") =>
                $"has a value that Jarvis does not allow. It must match {Pattern}",
            _ => null,
        };

    /// <summary>Compares a value that was sent with the one that Proxmox returns, which can reorder and respell options.</summary>
    public bool IsStoredAs(IReadOnlyList<string>? sent, IReadOnlyList<string>? stored) =>
        Format switch
        {
            ParameterFormat.Secret => sent is null == stored is null,
            ParameterFormat.Text or ParameterFormat.Keys => (sent ?? []).SequenceEqual(stored ?? []),
            _ => ListEntries(sent).SetEquals(ListEntries(stored)),
        };

    // A retention of zero is dropped.
    private HashSet<string> ListEntries(IReadOnlyList<string>? values) =>
        new(
            from value in values ?? [Default ?? ""]
            let parts = value
                .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Where(part => Name is not "prune-backups" || !part.EndsWith("=0", StringComparison.Ordinal))
            select string.Join(',', parts.Order(StringComparer.OrdinalIgnoreCase)),
            Name is "macro" or "cidr" or "fingerprint" ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal
        );

    private static string NormalizeSwitch(string value) =>
        value.ToUpperInvariant() switch
        {
            "TRUE" or "YES" or "ON" => "1",
            "FALSE" or "NO" or "OFF" => "0",
            _ => value,
        };

    // A key always contains a space, so one without is still encoded.
    private static string NormalizeKeys(string keys) =>
        (keys.Contains(' ', StringComparison.Ordinal) ? keys : Uri.UnescapeDataString(keys))
            .ReplaceLineEndings("\n")
            .Trim();

    private static string NormalizeNetwork(string value)
    {
        if (!IPNetwork.TryParse(value, out var network))
        {
            return value;
        }

        var isOneAddress = network.PrefixLength == network.BaseAddress.GetAddressBytes().Length * 8;
        return isOneAddress ? network.BaseAddress.ToString() : network.ToString();
    }
}

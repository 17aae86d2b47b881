using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>The ID of a guest, unique within its cluster.</summary>
[JsonConverter(typeof(VmIdConverter))]
public readonly record struct VmId
{
    public const int Least = 100;
    public const int Most = 999_999_999;

    private VmId(int value) => Value = value;

    public int Value { get; }

    public static string Legal => $"an integer from {Least} to {Most}";

    public static bool TryCreate(long number, out VmId id)
    {
        var isValid = number is >= Least and <= Most;
        id = isValid ? new((int)number) : default;
        return isValid;
    }

    public override string ToString() => Value.ToString(System.Globalization.CultureInfo.InvariantCulture);
}

/// <summary>The key that identifies a cluster in Jarvis.</summary>
[JsonConverter(typeof(TextValueConverter<ClusterKey>))]
public readonly partial record struct ClusterKey : ITextValue<ClusterKey>
{
    private ClusterKey(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a cluster key: lowercase letters, digits and dashes, at most 32 characters";

    public static bool TryParse(string text, out ClusterKey value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-z0-9](?:[a-z0-9\-]{0,30}[a-z0-9])?\z")]
    private static partial Regex Pattern();
}

/// <summary>A Proxmox node name.</summary>
[JsonConverter(typeof(TextValueConverter<NodeName>))]
public readonly partial record struct NodeName : ITextValue<NodeName>
{
    private NodeName(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a node name: letters, digits and dashes, at most 63 characters";

    public static bool TryParse(string text, out NodeName value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-zA-Z0-9](?:[a-zA-Z0-9\-]{0,61}[a-zA-Z0-9])?\z")]
    private static partial Regex Pattern();
}

/// <summary>A Proxmox storage ID.</summary>
[JsonConverter(typeof(TextValueConverter<StorageId>))]
public readonly partial record struct StorageId : ITextValue<StorageId>
{
    private StorageId(string value) => Value = value;

    public string Value { get; }

    public static string Legal =>
        "a storage ID: a letter, then letters, digits, dots, dashes and underscores, 2 to 100 characters";

    public static bool TryParse(string text, out StorageId value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-zA-Z][a-zA-Z0-9_.\-]{0,98}[a-zA-Z0-9]\z")]
    private static partial Regex Pattern();
}

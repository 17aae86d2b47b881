using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>A systemd unit, normalized to its full name: <c>corosync</c> equals <c>corosync.service</c>.</summary>
[JsonConverter(typeof(TextValueConverter<ServiceUnit>))]
public readonly partial record struct ServiceUnit : ITextValue<ServiceUnit>
{
    private ServiceUnit(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a systemd unit: letters, digits and : _ . @ -, at most 200 characters";

    public static bool TryParse(string text, out ServiceUnit value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(AddDefaultSuffix(text)) : default;
        return isValid;
    }

    public override string ToString() => Value;

    private static string AddDefaultSuffix(string name) =>
        UnitSuffixes.Any(suffix => name.EndsWith(suffix, StringComparison.Ordinal)) ? name : name + ".service";

    private static readonly string[] UnitSuffixes =
    [
        ".service",
        ".socket",
        ".timer",
        ".target",
        ".mount",
        ".automount",
        ".path",
        ".slice",
        ".scope",
        ".device",
        ".swap",
    ];

    [GeneratedRegex(@"\A[a-zA-Z0-9][a-zA-Z0-9:_.@\-]{0,199}\z")]
    private static partial Regex Pattern();
}

/// <summary>A Debian package name.</summary>
[JsonConverter(typeof(TextValueConverter<PackageName>))]
public readonly partial record struct PackageName : ITextValue<PackageName>
{
    private PackageName(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "a Debian package: lowercase letters, digits and + - ., 2 to 128 characters";

    public static bool TryParse(string text, out PackageName value)
    {
        var isValid = Pattern().IsMatch(text);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-z0-9][a-z0-9+.\-]{1,127}\z")]
    private static partial Regex Pattern();
}

/// <summary>A storage volume ID, such as <c>local:backup/vzdump-qemu-101-….vma.zst</c>.</summary>
[JsonConverter(typeof(TextValueConverter<VolumeId>))]
public readonly partial record struct VolumeId : ITextValue<VolumeId>
{
    private VolumeId(string value) => Value = value;

    public string Value { get; }

    public static string Legal => "STORAGE:VOLUME, at most 512 characters, without spaces or ..";

    public static bool TryParse(string text, out VolumeId value)
    {
        var isValid =
            Pattern().IsMatch(text)
            && !text.Contains("..", StringComparison.Ordinal)
            && !text.Contains("//", StringComparison.Ordinal);
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-zA-Z][a-zA-Z0-9_.\-]{0,98}[a-zA-Z0-9]:[a-zA-Z0-9_+=@][a-zA-Z0-9_.:+=@/\-]{0,400}\z")]
    private static partial Regex Pattern();
}

/// <summary>The name of a guest snapshot.</summary>
[JsonConverter(typeof(TextValueConverter<SnapshotName>))]
public readonly partial record struct SnapshotName : ITextValue<SnapshotName>
{
    private SnapshotName(string value) => Value = value;

    public string Value { get; }

    public static string Legal =>
        "a snapshot name: a letter, then letters, digits, dashes and underscores, 2 to 40 characters, not 'current'";

    public static bool TryParse(string text, out SnapshotName value)
    {
        var isValid = Pattern().IsMatch(text) && text != "current";
        value = isValid ? new(text) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[a-zA-Z][a-zA-Z0-9_\-]{1,39}\z")]
    private static partial Regex Pattern();
}

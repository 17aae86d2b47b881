using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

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

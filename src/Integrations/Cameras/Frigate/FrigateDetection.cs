using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// An object that a camera tracks or has tracked, normalized across Frigate versions and across MQTT and HTTP.
/// </summary>
internal sealed partial record FrigateDetection
{
    private const int MaxNameLength = 64;
    private const int MaxZones = 20;

    public required string Id { get; init; }
    public required string Camera { get; init; }
    public required string Label { get; init; }

    /// <summary>The sub-label: the recognized face, or the text on an object. Null if unknown.</summary>
    public string? Name { get; init; }
    public double? Score { get; init; }
    public IReadOnlyList<string> Zones { get; init; } = [];
    public required DateTimeOffset Start { get; init; }

    /// <summary>Null while the object is still in view.</summary>
    public DateTimeOffset? End { get; init; }
    public bool HasSnapshot { get; init; }
    public bool HasClip { get; init; }

    /// <summary>True while Frigate has not yet confirmed the detection.</summary>
    public bool IsFalsePositive { get; init; }

    public bool IsPerson => Label == "person";

    /// <summary>Returns null if the JSON is not a valid detection.</summary>
    public static FrigateDetection? Parse(JsonElement row)
    {
        if (
            row.ValueKind is not JsonValueKind.Object
            || JsonFields.GetString(row, "id") is not { } id
            || !IsValidId(id)
            || JsonFields.GetString(row, "camera") is not { } camera
            || !IsValidCameraName(camera)
            || JsonFields.GetString(row, "label") is not { Length: > 0 } label
            || GetTime(row, "start_time") is not { } start
        )
        {
            return null;
        }

        var data =
            row.TryGetProperty("data", out var nested) && nested.ValueKind is JsonValueKind.Object ? nested : row;
        return new()
        {
            Id = id,
            Camera = camera,
            Label = Clean(label),
            Start = start,
            End = GetTime(row, "end_time"),
            Name = row.TryGetProperty("sub_label", out var name) ? ParseSubLabel(name) : null,
            Score = JsonFields.GetNumber(data, "top_score")
                ?? JsonFields.GetNumber(row, "top_score")
                ?? JsonFields.GetNumber(data, "score"),
            // MQTT messages distinguish the entered zones from the current ones.
            Zones = GetStrings(row, "entered_zones") ?? GetStrings(row, "zones") ?? [],
            HasSnapshot = JsonFields.IsTrue(row, "has_snapshot"),
            HasClip = JsonFields.IsTrue(row, "has_clip"),
            IsFalsePositive = JsonFields.IsTrue(row, "false_positive"),
        };
    }

    /// <summary>
    /// Parses a sub-label, which depending on the version is a name or a name with a score: <c>["Anna", 0.93]</c>.
    /// Returns null for an empty name and for <c>unknown</c>.
    /// </summary>
    public static string? ParseSubLabel(JsonElement label)
    {
        if (label.ValueKind is JsonValueKind.Array && label.GetArrayLength() > 0)
        {
            label = label[0];
        }

        var name = Clean(JsonFields.AsString(label) ?? "");
        return name.Length == 0 || name.Equals("unknown", StringComparison.OrdinalIgnoreCase) ? null : name;
    }

    public static bool IsValidId(string text) => IdPattern().IsMatch(text);

    public static bool IsValidCameraName(string text) => CameraNamePattern().IsMatch(text);

    private static IReadOnlyList<string>? GetStrings(JsonElement element, string name) =>
        element.TryGetProperty(name, out var list) && list.ValueKind is JsonValueKind.Array
            ? [.. list.EnumerateArray().Take(MaxZones).Select(JsonFields.AsString).OfType<string>().Select(Clean)]
            : null;

    private static DateTimeOffset? GetTime(JsonElement element, string name) =>
        JsonFields.GetNumber(element, name) is { } seconds and > 0 and < 1e11
            ? DateTimeOffset.FromUnixTimeMilliseconds((long)(seconds * 1000))
            : null;

    private static string Clean(string text) =>
        PlainText.Stripped(text).ReplaceLineEndings(" ").Trim() is var plain && plain.Length > MaxNameLength
            ? plain[..MaxNameLength]
            : plain;

    [GeneratedRegex(@"\A[0-9]{1,12}(?:\.[0-9]{1,9})?-[a-z0-9]{1,32}\z")]
    private static partial Regex IdPattern();

    [GeneratedRegex(@"\A[A-Za-z0-9_\-]{1,64}\z")]
    private static partial Regex CameraNamePattern();
}

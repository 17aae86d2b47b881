using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Server.SmartHome;

/// <summary>Something that a camera tracks or tracked, whichever version of Frigate tells of it, and by whichever way.</summary>
internal sealed partial record Sighting
{
    private const int LongestName = 64;
    private const int MostZones = 20;

    public required string Id { get; init; }
    public required string Camera { get; init; }
    public required string Label { get; init; }

    /// <summary>Whose face was recognised; for a thing what is written on it. Null while nobody knows.</summary>
    public string? Name { get; init; }
    public double? Score { get; init; }
    public IReadOnlyList<string> Zones { get; init; } = [];
    public required DateTimeOffset Start { get; init; }

    /// <summary>Null while it is in sight.</summary>
    public DateTimeOffset? End { get; init; }
    public bool HasSnapshot { get; init; }
    public bool HasClip { get; init; }

    /// <summary>Frigate is not sure yet that there is anything.</summary>
    public bool Doubtful { get; init; }

    public bool IsPerson => Label == "person";

    /// <summary>Null for what is none, whatever else it may be.</summary>
    public static Sighting? Read(JsonElement row)
    {
        if (
            row.ValueKind is not JsonValueKind.Object
            || Text(row, "id") is not { } id
            || !IsId(id)
            || Text(row, "camera") is not { } camera
            || !IsCamera(camera)
            || Text(row, "label") is not { Length: > 0 } label
            || Moment(row, "start_time") is not { } start
        )
        {
            return null;
        }

        var data = row.TryGetProperty("data", out var more) && more.ValueKind is JsonValueKind.Object ? more : row;
        return new()
        {
            Id = id,
            Camera = camera,
            Label = Clean(label),
            Start = start,
            End = Moment(row, "end_time"),
            Name = row.TryGetProperty("sub_label", out var name) ? NameIn(name) : null,
            Score = Number(data, "top_score") ?? Number(row, "top_score") ?? Number(data, "score"),
            // By MQTT it is also told where it is at the moment.
            Zones = Texts(row, "entered_zones") ?? Texts(row, "zones") ?? [],
            HasSnapshot = Is(row, "has_snapshot"),
            HasClip = Is(row, "has_clip"),
            Doubtful = Is(row, "false_positive"),
        };
    }

    /// <summary>A name as the versions write it: alone, or with how sure it is: <c>["Anna", 0.93]</c>. Null for nobody and for <c>unknown</c>.</summary>
    public static string? NameIn(JsonElement label)
    {
        if (label.ValueKind is JsonValueKind.Array && label.GetArrayLength() > 0)
        {
            label = label[0];
        }

        var name = Clean(TextOf(label) ?? "");
        return name.Length == 0 || name.Equals("unknown", StringComparison.OrdinalIgnoreCase) ? null : name;
    }

    public static bool IsId(string text) => IdForm().IsMatch(text);

    public static bool IsCamera(string text) => CameraForm().IsMatch(text);

    internal static string? Text(JsonElement of, string name) =>
        of.TryGetProperty(name, out var value) ? TextOf(value) : null;

    internal static double? Number(JsonElement of, string name) =>
        of.TryGetProperty(name, out var value)
        && value.ValueKind is JsonValueKind.Number
        && value.TryGetDouble(out var number)
        && double.IsFinite(number)
            ? number
            : null;

    internal static bool Is(JsonElement of, string name) =>
        of.TryGetProperty(name, out var value) && value.ValueKind is JsonValueKind.True;

    private static IReadOnlyList<string>? Texts(JsonElement of, string name) =>
        of.TryGetProperty(name, out var list) && list.ValueKind is JsonValueKind.Array
            ? [.. list.EnumerateArray().Take(MostZones).Select(TextOf).OfType<string>().Select(Clean)]
            : null;

    private static string? TextOf(JsonElement value)
    {
        try
        {
            return value.ValueKind is JsonValueKind.String ? value.GetString() : null;
        }
        catch (InvalidOperationException)
        {
            // Half of a surrogate pair is JSON, and no text.
            return null;
        }
    }

    private static DateTimeOffset? Moment(JsonElement of, string name) =>
        Number(of, name) is { } seconds and > 0 and < 1e11
            ? DateTimeOffset.FromUnixTimeMilliseconds((long)(seconds * 1000))
            : null;

    private static string Clean(string text) =>
        PlainText.Stripped(text).ReplaceLineEndings(" ").Trim() is var plain && plain.Length > LongestName
            ? plain[..LongestName]
            : plain;

    [GeneratedRegex(@"\A[0-9]{1,12}(?:\.[0-9]{1,9})?-[a-z0-9]{1,32}\z")]
    private static partial Regex IdForm();

    [GeneratedRegex(@"\A[A-Za-z0-9_\-]{1,64}\z")]
    private static partial Regex CameraForm();
}

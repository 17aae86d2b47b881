using System.Globalization;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>A timestamp with an explicit time zone.</summary>
[JsonConverter(typeof(TextValueConverter<Moment>))]
public readonly partial record struct Moment : ITextValue<Moment>
{
    private Moment(DateTimeOffset at) => At = at;

    public DateTimeOffset At { get; }

    public string Value => At.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    public static string Legal => "a time like 2026-06-01T12:00:00Z or 2026-06-01T14:00:00+02:00";

    public static bool TryParse(string text, out Moment value)
    {
        var isValid =
            Pattern().IsMatch(text)
            & DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal, out var at);
        value = isValid ? new(at) : default;
        return isValid;
    }

    public override string ToString() => Value;

    [GeneratedRegex(@"\A[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(?:Z|[+\-][0-9]{2}:[0-9]{2})\z")]
    private static partial Regex Pattern();
}

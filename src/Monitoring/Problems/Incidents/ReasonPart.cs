using System.Text.Json.Serialization;

namespace Jarvis.Monitoring.Problems;

/// <summary>One or more sentences of the reason why no fix is running.</summary>
/// <param name="Text">The sentences.</param>
/// <param name="IsAdvice">Whether they say what to do, so that a text with advice of its own can leave them out.</param>
public sealed record ReasonPart(
    string Text,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsAdvice = false
)
{
    /// <summary>Where the text refers to guests. For the monitor's own use.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Mentions { get; init; }

    internal LiveText LiveText
    {
        get => new(Text, Mentions);
        init => (Text, Mentions) = (value.Text, value.Mentions);
    }

    internal static ReasonPart Advice(string text) => new(text, IsAdvice: true);

    internal static string Join(IEnumerable<ReasonPart> parts) => string.Join(' ', parts.Select(part => part.Text));
}

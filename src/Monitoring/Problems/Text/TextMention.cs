using System.Globalization;

namespace Jarvis.Monitoring.Problems;

/// <summary>The values are stored, so they must not change.</summary>
internal enum GuestProperty
{
    DisplayName = 0,
    Name = 1,
    Node = 2,
}

/// <summary>
/// A range of a <see cref="LiveText"/> that shows a property of a guest. A text's mentions are stored as one string, so
/// that records compare them by value: <c>START,LENGTH,VMID,PROPERTY;</c> for each, and then the length of the text.
/// </summary>
internal readonly record struct TextMention(int Start, int Length, int Vmid, GuestProperty Property)
{
    public static string Format(IEnumerable<TextMention> mentions, string text) =>
        string.Concat(mentions.Select(mention => mention.Format())) + FormatLength(text);

    public static IEnumerable<TextMention> Parse(string? mentions) =>
        from item in (mentions ?? "").Split(';').SkipLast(1)
        let numbers = Array.ConvertAll(item.Split(','), number => int.Parse(number, CultureInfo.InvariantCulture))
        select new TextMention(numbers[0], numbers[1], numbers[2], (GuestProperty)numbers[3]);

    /// <summary>False if the text has been shortened or replaced since the mentions were written.</summary>
    public static bool Fit(string? mentions, string text) =>
        mentions is not null && mentions.AsSpan(mentions.LastIndexOf(';') + 1).SequenceEqual(FormatLength(text));

    private static string FormatLength(string text) => text.Length.ToString(CultureInfo.InvariantCulture);

    private string Format() => string.Create(CultureInfo.InvariantCulture, $"{Start},{Length},{Vmid},{(int)Property};");
}

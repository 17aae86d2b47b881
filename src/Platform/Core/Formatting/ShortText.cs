namespace Jarvis.Platform.Core;

/// <summary>Shortens text without splitting a surrogate pair, such as an emoji.</summary>
internal static class ShortText
{
    /// <summary>Returns at most <paramref name="maxLength"/> characters, with no sign that more were removed.</summary>
    public static string Cut(string text, int maxLength)
    {
        if (text.Length <= maxLength)
        {
            return text;
        }

        return text[..(maxLength > 0 && char.IsHighSurrogate(text[maxLength - 1]) ? maxLength - 1 : maxLength)];
    }

    /// <summary>Keeps <paramref name="maxLength"/> characters, and appends an ellipsis if more were removed.</summary>
    public static string Truncate(string text, int maxLength) =>
        text.Length <= maxLength ? text : $"{Cut(text, maxLength)}…";

    /// <summary>Like <see cref="Truncate"/>, for a limit that the ellipsis must not exceed.</summary>
    public static string Fit(string text, int maxLength) =>
        text.Length <= maxLength ? text : Truncate(text, maxLength - 1);

    /// <summary>Like <see cref="Fit"/>, but keeps the last third, where an error message often names its cause.</summary>
    public static string FitKeepingEnd(string text, int maxLength)
    {
        if (text.Length <= maxLength)
        {
            return text;
        }

        var tail = text[^(maxLength / 3)..];
        return Fit(text, maxLength - tail.Length) + (char.IsLowSurrogate(tail[0]) ? tail[1..] : tail);
    }
}

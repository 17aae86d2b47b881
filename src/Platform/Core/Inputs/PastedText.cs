namespace Jarvis.Platform.Core;

/// <summary>Removes the padding and quotes that come with a copied value.</summary>
internal static class PastedText
{
    /// <summary>Only for values that cannot contain white space or quotes at their ends, so not for passwords.</summary>
    public static string Clean(string text)
    {
        var trimmed = Trim(text);
        return IsQuoted(trimmed) ? Trim(trimmed[1..^1]) : trimmed;
    }

    /// <summary>Trims white space, zero-width spaces and byte order marks.</summary>
    public static string Trim(string text) => text.Trim().Trim('\uFEFF', '\u200B').Trim();

    public static bool IsQuoted(string text) =>
        text.Length >= 2
        && (text[0], text[^1]) is ('"', '"') or ('\'', '\'') or ('`', '`') or ('“', '”') or ('‘', '’') or ('„', '“');
}

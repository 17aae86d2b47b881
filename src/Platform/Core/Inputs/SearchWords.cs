namespace Jarvis.Platform.Core;

/// <summary>Prepares names and search phrases for comparison word by word.</summary>
internal static class SearchWords
{
    /// <summary>Splits text into lowercase words of letters and digits.</summary>
    public static List<string> Split(string text)
    {
        var normalized = string.Concat(text.ToLowerInvariant().Select(c => char.IsLetterOrDigit(c) ? c : ' '));
        return [.. normalized.Split(' ', StringSplitOptions.RemoveEmptyEntries)];
    }
}

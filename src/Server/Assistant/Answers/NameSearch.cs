namespace Jarvis.Server.Assistant.Answers;

/// <summary>Finds whole names in an answer: "local" is in "atlas/local", but not in "local-zfs".</summary>
internal static class NameSearch
{
    public static bool Mentions(this string text, string name) => text.FindName(name).Any();

    /// <summary>Returns the position of each occurrence.</summary>
    public static IEnumerable<int> FindName(this string text, string name)
    {
        var index = name.Length == 0 ? -1 : text.IndexOf(name, StringComparison.OrdinalIgnoreCase);
        while (index >= 0)
        {
            if (IsBoundary(text, index - 1) && IsBoundary(text, index + name.Length))
            {
                yield return index;
            }

            index = text.IndexOf(name, index + 1, StringComparison.OrdinalIgnoreCase);
        }
    }

    private static bool IsBoundary(string text, int index) =>
        index < 0 || index >= text.Length || !char.IsLetterOrDigit(text[index]) && text[index] is not ('-' or '_');
}

namespace Jarvis.Platform.Core;

/// <summary>Formats a list of names for one line of text.</summary>
internal static class NameList
{
    /// <summary>Returns "a, b" or "a, b and 3 more".</summary>
    public static string Format(IReadOnlyCollection<string> names, int maxNames)
    {
        var listed = string.Join(", ", names.Take(maxNames));
        return names.Count > maxNames
            ? FormattableString.Invariant($"{listed} and {names.Count - maxNames} more")
            : listed;
    }
}

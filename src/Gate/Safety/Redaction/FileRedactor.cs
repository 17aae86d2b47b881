using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// Masks the secrets in a configuration file or script, and keeps its lines. Every rule takes linear time. Formats are
/// recognized by their shape, because files embed each other and a part of a file cannot be parsed.
/// </summary>
internal static partial class FileRedactor
{
    public static string Redact(string path, string text)
    {
        var document = FindSecrets(path, text);

        // A log is full of IDs and digests that no name explains.
        if (!IsLog(path))
        {
            RandomStringRule.Apply(document);
        }

        return document.Render();
    }

    /// <summary>Whether a name, a position or a known format shows a secret. A random string alone does not.</summary>
    public static bool ContainsSecret(string text) => FindSecrets("", text).Render() != text;

    public static bool IsLog(string path) => LogPath().IsMatch(path);

    private static FileDocument FindSecrets(string path, string text)
    {
        var document = new FileDocument(path, text);
        KeyBlockRule.Apply(document);
        AssignmentRule.Apply(document);
        PatternRule.Apply(document);
        return document;
    }

    [GeneratedRegex(@"\A/var/log/|\.log(?:\.[0-9]+)?\z")]
    private static partial Regex LogPath();
}

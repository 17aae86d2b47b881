using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// A regular expression for one log line. It is built only when a line contains one of its literals, so most patterns
/// of the catalog never take memory. The interpreter needs a small part of the memory of the non-backtracking engine,
/// and a timeout bounds it.
/// </summary>
internal sealed class LinePattern(string text, TimeSpan timeout, bool ignoreCase = true)
{
    private readonly string[] _literals = RequiredLiterals.Find(text);

    public string Text => text;

    /// <summary>Every matching line contains one of these. Empty if there are no such texts.</summary>
    public IReadOnlyList<string> Literals => _literals;

    /// <exception cref="RegexParseException">The pattern is invalid.</exception>
    public Regex Regex => field ??= new(text, Options, timeout);

    private RegexOptions Options =>
        RegexOptions.CultureInvariant | (ignoreCase ? RegexOptions.IgnoreCase : RegexOptions.None);

    /// <summary>A fast test that is true for every matching line.</summary>
    public bool CanMatch(string line)
    {
        foreach (var literal in _literals)
        {
            if (line.Contains(literal, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return _literals.Length == 0;
    }
}

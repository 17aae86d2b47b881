using System.Collections.Frozen;
using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Replaces names with aliases and back. Names are matched case-insensitively at word boundaries. A JSON escape
/// sequence counts as a boundary, although it ends in a letter or digit.
/// </summary>
internal sealed partial class Pseudonymizer
{
    /// <summary>Has no vowels, so that a code is never mistaken for the start of a prefix.</summary>
    internal const string CodeAlphabet = "bcdfghjkmnpqrstvwxz23456789";
    internal const int CodeLength = 5;
    private static readonly string[] Prefixes = ["cluster-", "node-", "guest-", "storage-", "address-", "app-"];
    private readonly FrozenDictionary<string, string> _aliases;
    private readonly FrozenDictionary<string, string> _names;
    private readonly FrozenDictionary<string, string[]> _byFirstWord;

    public Pseudonymizer(IReadOnlyDictionary<string, string> aliases)
    {
        _aliases = aliases.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);
        _names = aliases.ToFrozenDictionary(a => a.Value, a => a.Key, StringComparer.OrdinalIgnoreCase);
        _byFirstWord = aliases
            .Keys.GroupBy(name => name[..FindWordEnd(name, 0)], StringComparer.OrdinalIgnoreCase)
            .ToFrozenDictionary(
                g => g.Key,
                g => g.OrderByDescending(name => name.Length).ToArray(),
                StringComparer.OrdinalIgnoreCase
            );
    }

    public int Count => _aliases.Count;

    public bool Contains(string name) => _aliases.ContainsKey(name);

    public string Pseudonymize(string text)
    {
        var result = new StringBuilder(text.Length);
        var words = _byFirstWord.GetAlternateLookup<ReadOnlySpan<char>>();
        for (var index = 0; index < text.Length; )
        {
            var end = FindWordEnd(text, index);
            if (end == index)
            {
                result.Append(text[index++]);
            }
            else if (
                words.TryGetValue(text.AsSpan(index, end - index), out var names)
                && Array.Find(names, name => MatchesAt(name, text, index)) is { } found
            )
            {
                result.Append(_aliases[found]);
                index += found.Length;
            }
            else
            {
                if (index > 0 && text[index - 1] is '\\')
                {
                    end = index + GetEscapeLength(text.AsSpan(index, end - index));
                }

                result.Append(text, index, end - index);
                index = end;
            }
        }

        return result.ToString();
    }

    public string Restore(string text) => AliasPattern().Replace(text, m => _names.GetValueOrDefault(m.Value, m.Value));

    /// <summary>Returns the number of trailing characters that could be the start of an alias.</summary>
    public static int GetPartialAliasLength(string text)
    {
        var lastAliasEnd = 0;
        foreach (var alias in AliasPattern().EnumerateMatches(text))
        {
            lastAliasEnd = alias.Index + alias.Length;
        }

        for (
            var from = Math.Max(lastAliasEnd, text.Length - Prefixes.Max(k => k.Length) - CodeLength);
            from < text.Length;
            from++
        )
        {
            var tail = text.AsSpan(from);
            foreach (var prefix in Prefixes)
            {
                if (
                    tail.Length <= prefix.Length
                        ? prefix.AsSpan().StartsWith(tail, StringComparison.OrdinalIgnoreCase)
                        : tail.Length < prefix.Length + CodeLength
                            && tail.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)
                            && FindWordEnd(text, from + prefix.Length) == text.Length
                )
                {
                    return tail.Length;
                }
            }
        }

        return 0;
    }

    /// <summary>
    /// Returns the length of the escape sequence at the start of a word that follows a backslash, or the word's length
    /// if there is none.
    /// </summary>
    private static int GetEscapeLength(ReadOnlySpan<char> word) =>
        word switch
        {
            ['b' or 'f' or 'n' or 'r' or 't', ..] => 1,
            ['u', _, _, _, _, ..] => 5,
            _ => word.Length,
        };

    private static bool MatchesAt(string name, string text, int index) =>
        string.Compare(text, index, name, 0, name.Length, StringComparison.OrdinalIgnoreCase) == 0
        && (index + name.Length == text.Length || !char.IsLetterOrDigit(text[index + name.Length]));

    private static int FindWordEnd(string text, int index)
    {
        while (index < text.Length && char.IsLetterOrDigit(text[index]))
        {
            index++;
        }

        return index;
    }

    [GeneratedRegex(
        @"(?:cluster|node|guest|storage|address|app)-[b-df-hj-km-np-tv-xz2-9]{5}",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex AliasPattern();
}

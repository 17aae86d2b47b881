using System.Collections.Frozen;
using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Agent.Providers;

/// <summary>Puts aliases in the place of names, and names in the place of aliases. Names are found at the borders of words, whatever their case;
/// an escape of JSON is a border too, though it ends in a letter or a digit.</summary>
internal sealed partial class Disguise
{
    /// <summary>Without vowels, so that a code never reads as the beginning of a kind.</summary>
    internal const string Letters = "bcdfghjkmnpqrstvwxz23456789";
    internal const int CodeLength = 5;
    private static readonly string[] Kinds = ["cluster-", "node-", "guest-", "storage-", "address-"];
    private readonly FrozenDictionary<string, string> _aliases;
    private readonly FrozenDictionary<string, string> _names;
    private readonly FrozenDictionary<string, string[]> _byFirstWord;

    public Disguise(IReadOnlyDictionary<string, string> aliases)
    {
        _aliases = aliases.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);
        _names = aliases.ToFrozenDictionary(a => a.Value, a => a.Key, StringComparer.OrdinalIgnoreCase);
        _byFirstWord = aliases
            .Keys.GroupBy(name => name[..WordEnd(name, 0)], StringComparer.OrdinalIgnoreCase)
            .ToFrozenDictionary(
                g => g.Key,
                g => g.OrderByDescending(name => name.Length).ToArray(),
                StringComparer.OrdinalIgnoreCase
            );
    }

    public int Count => _aliases.Count;

    public bool Knows(string name) => _aliases.ContainsKey(name);

    public string Hide(string text)
    {
        var hidden = new StringBuilder(text.Length);
        var words = _byFirstWord.GetAlternateLookup<ReadOnlySpan<char>>();
        for (var at = 0; at < text.Length; )
        {
            var end = WordEnd(text, at);
            if (end == at)
            {
                hidden.Append(text[at++]);
            }
            else if (
                words.TryGetValue(text.AsSpan(at, end - at), out var names)
                && Array.Find(names, name => Stands(name, text, at)) is { } found
            )
            {
                hidden.Append(_aliases[found]);
                at += found.Length;
            }
            else
            {
                if (at > 0 && text[at - 1] is '\\')
                {
                    end = at + EscapeIn(text.AsSpan(at, end - at));
                }

                hidden.Append(text, at, end - at);
                at = end;
            }
        }

        return hidden.ToString();
    }

    public string Show(string text) => Alias().Replace(text, m => _names.GetValueOrDefault(m.Value, m.Value));

    /// <summary>How many characters at the end of a text may be the beginning of an alias.</summary>
    public static int Unfinished(string text)
    {
        var whole = 0;
        foreach (var alias in Alias().EnumerateMatches(text))
        {
            whole = alias.Index + alias.Length;
        }

        for (
            var from = Math.Max(whole, text.Length - Kinds.Max(k => k.Length) - CodeLength);
            from < text.Length;
            from++
        )
        {
            var end = text.AsSpan(from);
            foreach (var kind in Kinds)
            {
                if (
                    end.Length <= kind.Length
                        ? kind.AsSpan().StartsWith(end, StringComparison.OrdinalIgnoreCase)
                        : end.Length < kind.Length + CodeLength
                            && end.StartsWith(kind, StringComparison.OrdinalIgnoreCase)
                            && WordEnd(text, from + kind.Length) == text.Length
                )
                {
                    return end.Length;
                }
            }
        }

        return 0;
    }

    /// <summary>How much of a word behind a backslash is its escape; all of it where it begins with none.</summary>
    private static int EscapeIn(ReadOnlySpan<char> word) =>
        word switch
        {
            ['b' or 'f' or 'n' or 'r' or 't', ..] => 1,
            ['u', _, _, _, _, ..] => 5,
            _ => word.Length,
        };

    private static bool Stands(string name, string text, int at) =>
        string.Compare(text, at, name, 0, name.Length, StringComparison.OrdinalIgnoreCase) == 0
        && (at + name.Length == text.Length || !char.IsLetterOrDigit(text[at + name.Length]));

    private static int WordEnd(string text, int at)
    {
        while (at < text.Length && char.IsLetterOrDigit(text[at]))
        {
            at++;
        }

        return at;
    }

    [GeneratedRegex(
        @"(?:cluster|node|guest|storage|address)-[b-df-hj-km-np-tv-xz2-9]{5}",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Alias();
}

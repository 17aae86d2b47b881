using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>What a name or a position says about its value.</summary>
internal enum Secrecy
{
    None,

    /// <summary>An ID, a digest or a public key, which is harmless although it looks random.</summary>
    Public,

    /// <summary>A secret only if it looks like a password.</summary>
    Possible,

    /// <summary>A secret only if it has four or more digits, unlike the pin of a microcontroller.</summary>
    Digits,

    /// <summary>A secret unless it is a reference, a path or a switch.</summary>
    Certain,
}

/// <summary>Classifies the name of a setting by its words, which <c>secret-words.tsv</c> lists.</summary>
internal static partial class SecretNames
{
    private static readonly FrozenSet<string> Endings = RedactionTables.GetWords("secret ending");
    private static readonly FrozenSet<string> PossibleEndings = RedactionTables.GetWords("possible ending");
    private static readonly FrozenSet<string> Qualifiers = RedactionTables.GetWords("qualifier");
    private static readonly FrozenSet<string> Settings = RedactionTables.GetWords("setting");
    private static readonly FrozenSet<string> SwitchPrefixes = RedactionTables.GetWords("switch prefix");
    private static readonly FrozenSet<string> SecretMaps = RedactionTables.GetWords("secret map");
    private static readonly FrozenSet<string> PossibleMaps = RedactionTables.GetWords("possible map");
    private static readonly FrozenSet<string> ValueNames = RedactionTables.GetWords("value name");

    private static readonly FrozenDictionary<string, Secrecy> Known = (
        from secrecy in Enum.GetValues<Secrecy>()
        from word in RedactionTables.GetWords(secrecy.ToString())
        select KeyValuePair.Create(word, secrecy)
    ).ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    public static Secrecy Classify(string name)
    {
        var words = Split(name);
        if (words.Count == 0)
        {
            return Secrecy.None;
        }

        var secrecy = ClassifyEnd(words) ?? ClassifyMiddle(words);
        if (secrecy is Secrecy.Certain && words.Count > 1 && SwitchPrefixes.Contains(words[0]))
        {
            return Secrecy.Possible;
        }

        var isVariableOfKey = name.EndsWith("_KEY", StringComparison.Ordinal);
        return secrecy is Secrecy.Possible && isVariableOfKey ? Secrecy.Certain : secrecy;
    }

    /// <summary>Classifies a name below another one, or in the section of an INI file.</summary>
    public static Secrecy Classify(string name, string parent)
    {
        var own = Classify(name);
        if (own is Secrecy.Certain or Secrecy.Digits || parent.Length == 0)
        {
            return own;
        }

        if (name.Equals("key", StringComparison.OrdinalIgnoreCase))
        {
            return Classify($"{parent}.key");
        }

        if (ValueNames.Contains(name))
        {
            return Classify(parent);
        }

        if (own is Secrecy.Public || Split(name) is not [.., var last] || Settings.Contains(last))
        {
            return own;
        }

        var parentWords = Split(parent);
        if (SecretMaps.Contains(string.Concat(parentWords)) || parentWords is [.., var end] && SecretMaps.Contains(end))
        {
            return Secrecy.Certain;
        }

        return PossibleMaps.Contains(parent) ? Secrecy.Possible : own;
    }

    private static List<string> Split(string name)
    {
        List<string> words = [];
        foreach (var word in Word().EnumerateMatches(name))
        {
            words.Add(name.Substring(word.Index, word.Length));
        }

        return words;
    }

    /// <summary>The last word decides, together with the word before it. A qualifier such as "hash" is skipped.</summary>
    private static Secrecy? ClassifyEnd(List<string> words)
    {
        for (var last = words.Count - 1; last >= 0; last--)
        {
            var secrecy = ClassifyWord(words, last);
            if (last > 0 && Qualifiers.Contains(words[last]) && ClassifyWord(words, last - 1) is Secrecy.Certain)
            {
                return secrecy is Secrecy.None ? Secrecy.None : Secrecy.Certain;
            }

            if (secrecy is not null || !Qualifiers.Contains(words[last]))
            {
                return secrecy;
            }
        }

        return null;
    }

    private static Secrecy? ClassifyWord(List<string> words, int index)
    {
        var word = words[index];
        if (index > 0 && Known.TryGetValue(words[index - 1] + word, out var secrecy))
        {
            return secrecy;
        }

        if (index > 0 && Endings.Contains(words[index - 1] + word))
        {
            return Secrecy.Certain;
        }

        if (
            word.Equals("key", StringComparison.OrdinalIgnoreCase)
            && words.Contains("public", StringComparer.OrdinalIgnoreCase)
        )
        {
            return Secrecy.Public;
        }

        if (Known.TryGetValue(word, out secrecy))
        {
            return secrecy;
        }

        if (HasEnding(word, Endings))
        {
            return Secrecy.Certain;
        }

        return HasEnding(word, PossibleEndings) ? Secrecy.Possible : null;
    }

    /// <summary>TOKEN_GITHUB can hold a secret, and password_min_length cannot.</summary>
    private static Secrecy ClassifyMiddle(List<string> words)
    {
        for (var index = words.Count - 1; index >= Math.Max(0, words.Count - 4); index--)
        {
            if (ClassifyWord(words, index) is Secrecy.Certain)
            {
                return Secrecy.Possible;
            }

            if (Settings.Contains(words[index]))
            {
                break;
            }
        }

        return Secrecy.None;
    }

    private static bool HasEnding(string word, FrozenSet<string> endings)
    {
        foreach (var ending in endings)
        {
            if (word.EndsWith(ending, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }

    [GeneratedRegex("[A-Z]?[a-z]+|[A-Z]+(?![a-z])")]
    private static partial Regex Word();
}

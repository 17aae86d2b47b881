using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Hides what looks generated or like a strong password, whatever its name. It runs after the other rules.</summary>
internal static partial class RandomStringRule
{
    private const int MinLength = 20;
    private const int MinMixedLength = 16;
    private const int MinHexLength = 24;

    public static void Apply(FileDocument document)
    {
        var text = document.Text;
        foreach (var token in Token().EnumerateMatches(text))
        {
            var value = text.Substring(token.Index, token.Length);
            var isBase64 = Base64().IsMatch(value) && IsRandom(value.Replace('/', '+'));
            var start = token.Index;
            foreach (var part in isBase64 ? [value] : value.Split('/'))
            {
                if (part.Length >= MinMixedLength && !document.IsPublic(start + part.Length - 1) && IsRandom(part))
                {
                    document.Hide(start, part.Length);
                }

                start += part.Length + 1;
            }
        }

        foreach (var word in StrongPassword().EnumerateMatches(text))
        {
            if (!document.IsPublic(word.Index) && !document.IsHidden(word.Index))
            {
                document.Judge(word.Index, word.Length, Secrecy.Possible);
            }
        }
    }

    /// <summary>Words and numbers make long runs of one kind of character, and random text makes short ones.</summary>
    private static bool IsRandom(string token)
    {
        token = Uuid().Replace(token, "");
        var parts = token.Split('-', '_', '+', '=');
        var length = parts.Sum(part => part.Length);
        var isMixed = token.Count(char.IsAsciiLetterLower) >= 4 && token.Count(char.IsAsciiLetterUpper) >= 4;
        var maxMeanRun = length >= MinLength ? 2.7 : 2.1;
        return (isMixed && length >= MinMixedLength && length < maxMeanRun * Run().Count(token) && HasMixedPart(parts))
            || parts.Any(IsRandomPart);
    }

    /// <summary>A model number such as Samsung_SSD_870_EVO_1TB has short runs too, but each part has one case.</summary>
    private static bool HasMixedPart(string[] parts) =>
        parts.Any(part =>
            part.Any(char.IsAsciiLetterLower) && part.Any(char.IsAsciiLetterUpper) && Run().Count(part) >= 4
        );

    private static bool IsRandomPart(string part)
    {
        if (part.Length < MinLength || !part.Any(char.IsAsciiLetter))
        {
            return false;
        }

        var isHex = part.Length >= MinHexLength && part.All(char.IsAsciiHexDigit);
        var hasShortRuns = part.Any(char.IsAsciiDigit) && part.Length < 3.5 * Run().Count(part);
        var isUnpronounceable =
            part.Count(character => "aeiouyAEIOUY".Contains(character, StringComparison.Ordinal))
            < 0.2 * part.Count(char.IsAsciiLetter);
        return isHex || hasShortRuns || isUnpronounceable;
    }

    [GeneratedRegex(@"[A-Za-z0-9+/_\-]{16,}(?:={1,2}(?![\w""'$/]\w))?")]
    private static partial Regex Token();

    /// <summary>A path has a folder that is a word.</summary>
    [GeneratedRegex(@"\A(?!.*?(?:\A|/)[A-Z]?[a-z]{3,}[0-9]?/)[A-Za-z0-9+/]{24,}={0,2}\z")]
    private static partial Regex Base64();

    [GeneratedRegex("[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[0-9]+")]
    private static partial Regex Run();

    [GeneratedRegex("[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}")]
    private static partial Regex Uuid();

    /// <summary>A word with both cases, a digit and a symbol that names and paths do not have.</summary>
    [GeneratedRegex(
        """
            (?<=^|[\s"'=:>,])(?=[A-Za-z])(?=[^\s"'<]{0,63}?[a-z]{2})(?=[^\s"'<]{0,63}?[A-Z])(?=[^\s"'<]{0,63}?[0-9])
            (?=[\w\-]{1,63}[!\#^&*@$])(?>[\w\-!\#^&*@$%]{8,64})(?=[\s"'<,;]|\z)
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex StrongPassword();
}

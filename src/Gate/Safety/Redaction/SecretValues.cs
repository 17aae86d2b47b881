using System.Buffers;
using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Distinguishes secrets from harmless values: references, paths, switches and placeholders.</summary>
internal static partial class SecretValues
{
    /// <summary>A longer value is not examined, which keeps the time linear.</summary>
    public const int MaxExaminedLength = 400;

    private static readonly FrozenSet<string> HarmlessWords = RedactionTables.GetWords("harmless value");
    private static readonly FrozenSet<string> FileExtensions = RedactionTables.GetWords("file extension");
    private static readonly FrozenSet<string> RootFolders = RedactionTables.GetWords("root folder");
    private static readonly SearchValues<char> PasswordSymbols = SearchValues.Create("!@#$%^&*");

    public static bool IsSecret(string value, Secrecy secrecy) =>
        secrecy switch
        {
            Secrecy.Certain => !IsHarmless(value),
            Secrecy.Possible => (LooksLikePassword(value) || Passphrase().IsMatch(value)) && !IsHarmless(value),
            Secrecy.Digits => Code().IsMatch(value),
            _ => false,
        };

    /// <summary>Whether the value only says where the secret comes from.</summary>
    public static bool IsReference(string value)
    {
        if (value.Length > MaxExaminedLength)
        {
            return false;
        }

        var rest = Interpolation().Replace(value, "");
        return Lookup().IsMatch(value) || (rest.Length < value.Length && (Joiners().IsMatch(rest) || IsPath(rest)));
    }

    private static bool IsHarmless(string value)
    {
        if (value.Length > MaxExaminedLength)
        {
            return false;
        }

        value = Scheme().Replace(value.Trim(), "");
        if (DefaultValue().Match(value) is { Success: true } fallback)
        {
            value = fallback.Groups["default"].Value;
        }

        return value.Length == 0
            || value.TrimEnd(',').Split(' ', StringSplitOptions.RemoveEmptyEntries).All(HarmlessWords.Contains)
            || Setting().IsMatch(value)
            || Placeholder().IsMatch(value)
            || IsPath(value)
            || IsReference(value);
    }

    private static bool IsPath(string value)
    {
        var path = FilePath().Match(value);
        return path.Success
            && (
                path.Groups["relative"].Success
                || RootFolders.Contains(path.Groups["root"].Value)
                || FileExtensions.Contains(Path.GetExtension(path.Groups["path"].Value).TrimStart('.'))
            );
    }

    private static bool LooksLikePassword(string value) =>
        value.Length >= 6
        && PasswordCharacters().IsMatch(value)
        && value.Count(char.IsLetter) >= 3
        && (value.Any(char.IsAsciiDigit) || value.AsSpan().TrimEnd('!').ContainsAny(PasswordSymbols))
        && (value.Length > MaxExaminedLength || !TechnicalTerm().IsMatch(value));

    [GeneratedRegex(@"\A[0-9][0-9\-]{2,}[0-9]\z")]
    private static partial Regex Code();

    [GeneratedRegex(@"\A[\w!@#$%^&*+\-./~?]+={0,2}\z")]
    private static partial Regex PasswordCharacters();

    [GeneratedRegex(@"\A(?=[A-Za-z ]{8,80}\z)(?i:.*(?:(?:super|very|top|my) ?secret|change ?(?:me|it|this)))")]
    private static partial Regex Passphrase();

    /// <summary>Algorithms, versions, quantities, host names, mail addresses and identifiers.</summary>
    [GeneratedRegex(
        """
            \A(?: (?i:[a-z\-]*(?:sha|md|aes|rsa|ed|ecdsa|curve|nistp|chacha|argon|pbkdf|blake|base|utf|oauth|wpa|tlsv?|ipv|pkcs|x509|fido|krb)
                     -?[0-9]{0,5}(?:id|[bdis])?(?:[\-_.][a-z0-9]{1,8}){0,3})
                | [0-9]+-?[a-z]+ | v?[0-9]+(?:\.[0-9]+)+[\w\-]*
                | (?:[\w.+\-]+@)?[a-z0-9_\-]+(?:\.[a-z0-9_\-]+)*\.[a-z_]{2,} | [\w.\-]+@(?:pam|pve|pbs)(?:![\w\-]+)?
                | [a-z]+[0-9]?(?:[_/](?:[a-z]+[0-9]?|[0-9]{1,2}))+ | [a-z]+-[0-9]{1,2} | [A-Z]+[0-9]?(?:_[A-Z]+[0-9]?)+
            )\.?\z
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex TechnicalTerm();

    [GeneratedRegex(@"\A(?i:bearer|basic|token|apikey|digest)[ ]+")]
    private static partial Regex Scheme();

    [GeneratedRegex(@"\A\$\{\w+:?[\-=](?<default>.*)\}\z")]
    private static partial Regex DefaultValue();

    /// <summary>Small numbers, durations, punctuation, and URLs, whose credentials have their own patterns.</summary>
    [GeneratedRegex(
        @"\A(?:-?[0-9]{1,2}(?:\.[0-9]+)?|[0-9]{1,3}(?:ms|[smhdwy])|[^\w]{1,3}|\*+|(?:https?|unix|ldaps?)://\S+)\z"
    )]
    private static partial Regex Setting();

    [GeneratedRegex(@"\A(?i:x{3,}|<[a-z][a-z _\-]*>|(?:your|insert|enter|put|paste)[a-z _\-]*[ _\-]here)\z")]
    private static partial Regex Placeholder();

    [GeneratedRegex(
        @"\A(?<path>(?:(?<relative>\.{1,2}/|~/|[A-Z]:\\)|/(?<root>[\w.\-]+)(?=[/:]|\z))?[\w.\-/\\*@%]*)(?::/[\w.\-/]*)?(?::r[ow])?\z"
    )]
    private static partial Regex FilePath();

    /// <summary>The variables and templates of shells, Compose, nginx, Caddy, Jinja, Grafana, systemd and others.</summary>
    [GeneratedRegex(
        """
              \[redacted\] | \$?\{\{.*?\}\} | \{%.*?%\} | <%.*?%>
            | \${1,2}(?:__\w+|ENV)?\{[\w.:/\[\]@]+(?::?\?[^}]*|:?-)?\} | \${1,2}\(.*\) | \$env:\w+
            | \{(?:\$\w+|(?:env|file|http|vars)\.[^}]+|[A-Z][A-Z0-9]*_[A-Z0-9_]+|[A-Z]+|[a-z_]+)\} | [\#%@]\{[^}]+\}
            | %\(\w+\)s | %env\(.*\)% | %[A-Za-z_]+% | \A%[A-Za-z]\b | @[A-Z_]+@ | __[A-Z_]+__
            | \${1,2}(?:[A-Z_][A-Z0-9_]*|[a-z0-9]+(?:_[a-z0-9]+)+|[a-z]{1,4}|[a-z]*(?:pass|pw|token|secret|key|auth|value)[a-z]*
            |[a-z]+(?:[A-Z][a-z]+)+|[0-9])\b
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Interpolation();

    [GeneratedRegex("""\A[\s:/_\-.,;="'\\@\[\]]*\z""")]
    private static partial Regex Joiners();

    /// <summary>YAML tags and aliases, secret stores, expressions of programs, commands, and the patterns of sed.</summary>
    [GeneratedRegex(
        """
            \A(?: !(?:secret|env_var|env|ENV|include\w*|input|lambda|file|Ref|Sub)[ ] | !?secrets?\.ya?ml[ ] | \*[a-z_\-]+\z
                | (?:env|ENV|file|FILE|exec|cmd|vault|op|keyring|secret|ref\+\w+):\S+\z | os\.environ/ | \$[({](?!\w+:?[\-=])[^)}]*\z
                | (?:os|process|import\.meta|config|settings|var|local|data|module|random_\w+|secrets|self|this|args|env|ENV|\$\w+)(?:\[|\.[A-Za-z_]|->)
                | [\w.:]*(?i:env|get|read|open|file|lookup|input|config|fetch|random|generate)\w*\(
                | [A-Za-z_][\w.:]*\((?:[\w$., ]*)\)\z
                | (?:cat|openssl|pwgen|head)[ ][\-/$a-z] | (?:\\?\()?(?:\.[*+]|\[\^|\\[sSwK1])
            )
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Lookup();
}

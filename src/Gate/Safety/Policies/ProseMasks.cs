using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Masks the secrets that users write in sentences and command examples.</summary>
internal static partial class ProseMasks
{
    private const string Blank = SecretRedactor.Blank;
    private const string PasswordWords = "pass(?:word|wd|phrase|code|wort)|kennwort|pwd?|psk|pin(?: code)?";

    private const string NoteWords =
        $@"\b(?:{PasswordWords}|secret|token|(?:api|access|secret|encryption|license|recovery|master|wi-?fi) key)\b";

    /// <summary>Leads from a secret's name to its value, as in "password for the admin user is".</summary>
    private const string Connector =
        @"(?: (?:for|of|to|on)(?: [^\s:=]+){1,4}?)?"
        + @"(?:(?>(?: (?:is|was|ist|lautet|now|still|(?:changed|set|reset) to)\b)+):?| -+>?| =>| →| –) +";

    /// <summary>A sentence ends at punctuation before a space, at a parenthesis, or at the next label.</summary>
    private const string RestOfSentence =
        """(?!["']?\[redacted\])(?:"[^"\r\n]{1,200}"|'[^'\r\n]{1,200}'|\S+?(?: (?![(|]|\S+[:=]|\S+ key:)\S+?){0,12}?"""
        + @"(?=[.,;](?:\s|\z)| [(|]| \S+[:=]| \S+ key:|\s\s|\s*(?:[\r\n]|\z))|\S+)";

    /// <summary>A word with a letter or digit and another kind of character, unlike "required" or "incorrect".</summary>
    private const string UnusualWord =
        """(?!["']?\[redacted\])(?=\S{4})(?:["'][^"'\r\n]{4,200}["']|[\w\-]*[0-9!@#$%^&*+]\S*(?<![.,;)]))""";

    /// <summary>Masks only what is unlikely to be an error message, because any text can pass through here.</summary>
    public static string MaskInText(string text) =>
        CommandPassword().Replace(PasswordInSentence().Replace(text, Hide), Hide);

    /// <summary>Masks the rest of each sentence that gives a secret. In notes, hiding too much costs little.</summary>
    public static string MaskInNotes(string notes) => SecretInNotes().Replace(notes, Hide);

    private static string Hide(Match match) => match.Groups["name"].Value + Blank;

    [GeneratedRegex(
        $@"(?i)(?<name>\b(?:{PasswordWords})\b{Connector}){UnusualWord}|(?<name>\bpin(?: code)?(?:[:=]|%3A) *)[0-9]{{4,}}"
    )]
    private static partial Regex PasswordInSentence();

    [GeneratedRegex(
        @"(?<name>\b(?:mysql\w*|mariadb[\w\-]*|7za?|(?:un)?rar)\b[^\r\n]{0,200}? -p|\bsshpass +-p *"
            + @"|\b(?:redis-cli\b[^\r\n]{0,200}? -a|ipmitool\b[^\r\n]{0,200}? -P) +"
            + @"|\bcurl\b[^\r\n]{0,200}? (?:-u|--user) +[^\s:]{1,100}:"
            + @"|[?&](?i:key|auth|sig|signature|code)=)"
            + """(?!\[redacted\])(?:"[^"\r\n]+"|'[^'\r\n]+'|[^\s&"']+)"""
    )]
    private static partial Regex CommandPassword();

    [GeneratedRegex(
        $@"(?i)(?<name>(?<!\bno (?:\w+ )?){NoteWords}(?:{Connector}|(?: (?:for|of)(?: [^\s:=]+){{1,4}}?)?\**: *\** +(?![""']))){RestOfSentence}"
            + $@"|(?<name>{NoteWords} +){UnusualWord}"
            + @"|(?<name>\b(?:login|logon|credentials|creds|user ?/ ?pass(?:word)?)(?::| is| as)? +[\w.@\-]+ ?[/:] ?)"
            + @"(?!/|\[redacted\])\S+(?<![.,;])"
    )]
    private static partial Regex SecretInNotes();
}

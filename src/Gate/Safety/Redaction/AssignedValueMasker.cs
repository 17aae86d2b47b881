using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Finds where an assigned value ends, so that all of it is hidden.</summary>
internal sealed partial class AssignedValueMasker(FileDocument document)
{
    private static readonly FrozenSet<string> ProgramExtensions = RedactionTables.GetWords("program extension");

    private readonly bool _isProgram = ProgramExtensions.Contains(Path.GetExtension(document.Path).TrimStart('.'));

    private readonly bool _isScript =
        document.Text.StartsWith("#!", StringComparison.Ordinal)
        || document.Path.EndsWith(".sh", StringComparison.Ordinal);

    public void Judge(Assignment assignment, Secrecy secrecy)
    {
        var start = assignment.ValueStart;
        if (start == assignment.Line.End || document.IsHidden(start))
        {
            return;
        }

        if (assignment.Separator[0] is ':' && !assignment.HasQuotedName && IsPathOrVariable(assignment))
        {
            JudgeMatch(
                VariableDefault().Match(document.Text, start),
                assignment.Before is '{' ? secrecy : Secrecy.None
            );
        }
        else if (assignment.Before is '"' or '\'' && !assignment.HasQuotedName)
        {
            JudgeInString(assignment, secrecy);
        }
        else if (Quoted().Match(document.Text, start) is { Success: true } quoted)
        {
            // In a prompt such as "Enter the password: ", the quote ends a string.
            var isPrompt = !assignment.StartsLine && !assignment.HasQuotedName && quoted.Value[1] is ' ';
            JudgeMatch(quoted, isPrompt ? Secrecy.None : secrecy);
        }
        else if (List().Match(document.Text, start) is { Success: true } list)
        {
            JudgeItems(list.Groups["value"].Index, list.Groups["value"].Index + list.Groups["value"].Length, secrecy);
        }
        else if (assignment.StartsLine && secrecy is not Secrecy.Public)
        {
            JudgeRestOfLine(assignment, secrecy);
        }
        else
        {
            JudgeWord(assignment, secrecy);
        }
    }

    /// <summary>Whether the value is a secret without quotes, which YAML can continue on the next lines.</summary>
    public bool IsPlainScalar(Assignment assignment, Secrecy secrecy) =>
        secrecy is Secrecy.Certain
        && char.IsLetterOrDigit(document.Text[assignment.ValueStart])
        && SecretValues.IsSecret(assignment.Line.Text[assignment.ValueColumn..], secrecy);

    /// <summary>Judges the items of a list. Numbers in a secret list are the bytes of a key.</summary>
    public void JudgeItems(int start, int end, Secrecy secrecy)
    {
        var items = document.Text[start..end];
        if (secrecy is Secrecy.Certain && Bytes().IsMatch(items))
        {
            document.Hide(start, items.Length);
        }
        else if (!SecretValues.IsReference(items))
        {
            for (var item = ListItem().Match(items); item.Success; item = item.NextMatch())
            {
                document.Judge(start + item.Groups["value"].Index, item.Groups["value"].Length, secrecy);
            }
        }
    }

    /// <summary>A colon also follows a volume's path, an image's name and the name in <c>${NAME:-default}</c>.</summary>
    private bool IsPathOrVariable(Assignment assignment) =>
        assignment.Before is '/' or '$'
            ? document.Text[assignment.ValueStart - 1] is not ' ' || !assignment.StartsLine
            : assignment.NameColumn >= 2 && assignment.Line.Text.AsSpan(assignment.NameColumn - 2, 2) is "${" or "{$";

    /// <summary>The name starts a string, as in <c>"PASSWORD=two words"</c> or a header of curl.</summary>
    private void JudgeInString(Assignment assignment, Secrecy secrecy)
    {
        var rest = assignment.Line.Text.AsSpan(assignment.ValueColumn);
        var length = rest.IndexOf(assignment.Before) is var end and >= 0 ? end : rest.Length;
        if (secrecy is Secrecy.Public || NextField().IsMatch(rest[..length]))
        {
            JudgeWord(assignment, secrecy);
        }
        else
        {
            // A message such as "Password: too short" is no assignment.
            var isSentence = assignment.Separator is ":" && Sentence().IsMatch(rest[..length]);
            document.Judge(assignment.ValueStart, length, isSentence ? Secrecy.None : secrecy);
        }
    }

    private void JudgeRestOfLine(Assignment assignment, Secrecy secrecy)
    {
        var start = assignment.ValueStart;
        if (!assignment.IsComment && MultilineQuoted().Match(document.Text, start) is { Success: true } quoted)
        {
            JudgeMatch(quoted, secrecy);
            return;
        }

        var rest = assignment.Line.Text[assignment.ValueColumn..].TrimEnd();
        var value = TrailingComment().Replace(rest, "").TrimEnd(' ', '\t', ',', ';');
        var firstWord = value.Split([' ', '\t'], 2)[0];
        if (SecretValues.IsReference(firstWord) || (_isProgram && Expression().IsMatch(value)))
        {
            return;
        }

        if (assignment.IsComment && firstWord != value)
        {
            document.Judge(start, firstWord.Length, Weaken(secrecy));
        }
        else if (_isScript && assignment.Separator is "=" && !SecretValues.IsReference(value))
        {
            document.Judge(start, firstWord.Length, secrecy);
        }
        else if (SecretValues.IsSecret(value, secrecy))
        {
            // Many formats have no comments after a value, so what looks like one can be part of the secret.
            document.Hide(start, rest.Length);
        }
    }

    private void JudgeWord(Assignment assignment, Secrecy secrecy)
    {
        var isColon = assignment.Separator is ":";
        var isInFlow = isColon && FlowStart().IsMatch(assignment.Line.Text, assignment.NameColumn);
        var word = (isInFlow ? FlowValue() : Word()).Match(document.Text, assignment.ValueStart);
        var hasSpace = document.Text[assignment.ValueStart - 1] is ' ' or '\t';
        var isEmpty =
            assignment.Separator is "="
            && hasSpace
            && document.Text[assignment.ValueStart - 2] is '='
            && !assignment.Line.Text.AsSpan(0, assignment.ValueColumn).EndsWith(" = ", StringComparison.Ordinal);
        if (
            !word.Success
            || isEmpty
            || (_isProgram && Expression().IsMatch(word.ValueSpan) && assignment.Before is not (';' or '&' or '?'))
        )
        {
            return;
        }

        var isSentence = isColon && !isInFlow && !assignment.HasQuotedName;
        var length = word.ValueSpan.TrimEnd(",; ").Length;
        if (secrecy is not Secrecy.Public && length >= SecretValues.MaxExaminedLength)
        {
            document.Hide(word.Index, RestOfWord().Match(document.Text, word.Index).Length);
        }
        else if (
            SecretValues.IsSecret(word.Value.TrimEnd(')', '}', ']', ',', ';', ' '), secrecy)
            || secrecy is Secrecy.Public
        )
        {
            document.Judge(word.Index, length, isSentence ? Weaken(secrecy) : secrecy);
        }
    }

    private static Secrecy Weaken(Secrecy secrecy) => secrecy is Secrecy.Certain ? Secrecy.Possible : secrecy;

    private void JudgeMatch(Match match, Secrecy secrecy)
    {
        if (match.Success)
        {
            document.Judge(match.Groups["value"].Index, match.Groups["value"].Length, secrecy);
        }
    }

    [GeneratedRegex(@"\G(?![?+])-?(?<value>[^{}\n]{1,400})\}")]
    private static partial Regex VariableDefault();

    [GeneratedRegex(
        """""
            \G[bruf@]?(?: "{3}(?<value>(?s:.){0,8000}?)"{3} | '{3}(?<value>(?s:.){0,8000}?)'{3}
                | "(?<value>\$\([^\n)]{0,400}\))" | "(?<value>(?>(?:[^"\\\n]|\\.|"")*))" | '(?<value>(?>(?:[^'\\\n]|\\.|'')*))'
                | `(?<value>[^`\n]*)` | \\"(?<value>[^"\n]*)\\" | &quot;(?<value>[^\n]{0,400}?)&quot; )(?!\w)
            """"",
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Quoted();

    [GeneratedRegex("""\G(?:"(?<value>[^"\n]*\n[^"]{0,8000})"|'(?<value>[^'\n]*\n[^']{0,8000})')[,;]?(?=\n|\z)""")]
    private static partial Regex MultilineQuoted();

    [GeneratedRegex(@"\G(?!\[redacted\]|\[\^)\[(?<value>[^\[\]{}]*)\](?=[\s,;})]|\z)")]
    private static partial Regex List();

    [GeneratedRegex(@"\A(?:[\s,]*(?>0x[0-9A-Fa-f]{1,2}|[0-9]{1,3}))+[\s,]*(?:#.*)?\z")]
    private static partial Regex Bytes();

    [GeneratedRegex(
        """(?:^|\s)#.*(?<value>)|"(?<value>[^"\n]*)"|'(?<value>[^'\n]*)'|(?<value>[^\s,](?:(?! #)[^,\n])*)"""
    )]
    private static partial Regex ListItem();

    [GeneratedRegex(@"[&;, ][A-Za-z][\w ]{1,30}=[^=]")]
    private static partial Regex NextField();

    [GeneratedRegex(@"\A(?!(?i:bearer|basic|token) )[A-Za-z]+ [a-z]")]
    private static partial Regex Sentence();

    [GeneratedRegex(@"[ \t](?:#|; |// ).*")]
    private static partial Regex TrailingComment();

    /// <summary>In a program, a value without quotes is code.</summary>
    [GeneratedRegex("""\A[A-Za-z_$][A-Za-z_$.]*(?:[\s(\[),;][^"']*)?\z""")]
    private static partial Regex Expression();

    [GeneratedRegex("""\G(?<=[{,] {0,4}["']?)""")]
    private static partial Regex FlowStart();

    [GeneratedRegex(@"\G(?![{\[](?!\{))(?:\$?\{\{[^\n}]{0,200}\}\}|\$\{[^\n}]{0,200}\}|[^,}\n]){1,400}")]
    private static partial Regex FlowValue();

    /// <summary>Ends at the next field of a URL, a connection string or a list of mount options.</summary>
    [GeneratedRegex(
        """
            \G(?!\{["\s]|[&;,])(?: \{\{[^\n}]{0,200}\}\} | \$\([^\n)]{0,200}\) | \$\{[^\n}]{0,200}\} | ![a-z_]{3,12}[ ]
                | (?![&;,][A-Za-z_][\w.\-]{0,30}(?:[ ]\w{1,20})?=|&amp;|</)[^\s"'`] ){1,400}
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Word();

    [GeneratedRegex("""\G[^\s"']*""")]
    private static partial Regex RestOfWord();
}

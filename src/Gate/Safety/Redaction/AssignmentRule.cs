using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// Finds a name with <c>=</c>, <c>:</c> or <c>=&gt;</c> anywhere in a line, as YAML, JSON, TOML, INI, env files, XML
/// attributes, programs and URLs have it. Indentation tells which name the following lines belong to.
/// </summary>
internal sealed partial class AssignmentRule
{
    private const int MaxLeadLength = 200;

    private readonly FileDocument _document;
    private readonly AssignedValueMasker _values;
    private readonly Stack<Parent> _parents = new();
    private string _section = "";

    private AssignmentRule(FileDocument document)
    {
        _document = document;
        _values = new(document);
    }

    public static void Apply(FileDocument document)
    {
        var rule = new AssignmentRule(document);
        foreach (var line in document.Lines.Where(line => line.Indent < line.Text.Length))
        {
            rule.Read(line);
        }
    }

    private void Read(FileLine line)
    {
        var parent = FindParent(line);
        if (parent is not null)
        {
            JudgeChild(line, parent);
        }

        if (Section().Match(line.Text) is { Success: true } section)
        {
            _section = section.Groups["name"].Value;
        }

        for (var match = Name().Match(line.Text); match.Success; match = match.NextMatch())
        {
            if (!_document.IsHidden(line.Start + match.Index))
            {
                ReadAssignment(line, match, parent?.Name ?? _section);
            }
        }
    }

    private void ReadAssignment(FileLine line, Match match, string parentName)
    {
        var lead = match.Index <= MaxLeadLength ? Lead().Match(line.Text[..match.Index]) : Match.Empty;
        var name = lead.Groups["words"].Value + match.Groups["name"].Value;
        var separator = match.Groups["separator"].Value;
        var hasSpacedName = lead.Groups["words"].Length > 0;
        var assignment = new Assignment(line, match.Index, match.Index + match.Length, separator)
        {
            // Samba and Netdata have names with spaces. Before a colon, such words are a sentence.
            StartsLine = lead.Success && (!hasSpacedName || (separator is "=" && match.ValueSpan.Contains(' '))),
            IsComment = lead.Groups["comment"].Success,
            HasQuotedName = match.Groups["quote"].Success,
        };
        var secrecy = assignment.StartsLine ? SecretNames.Classify(name, parentName) : SecretNames.Classify(name);
        if (assignment is { StartsLine: true, IsComment: false })
        {
            var opening = Opening().Match(line.Text, assignment.ValueColumn);
            var column = match.Index - lead.Groups["quote"].Length;
            var continues = opening.Success || (separator is ":" && _values.IsPlainScalar(assignment, secrecy));
            _parents.Push(new(name, column, continues ? secrecy : Secrecy.None, opening.Groups["block"].Success));
            if (opening.Success)
            {
                return;
            }
        }

        if (secrecy is not Secrecy.None)
        {
            _values.Judge(assignment, secrecy);
        }
    }

    private Parent? FindParent(FileLine line)
    {
        var indent = line.Indent;
        if (line.Text[indent] is '#')
        {
            return _parents.TryPeek(out var block) && block.IsBlock && block.Column < indent ? block : null;
        }

        // YAML lets a list have the indentation of its name.
        var isItem = line.Text.AsSpan(indent).StartsWith("- ", StringComparison.Ordinal);
        while (_parents.TryPeek(out var top) && (top.Column > indent || (top.Column == indent && !isItem)))
        {
            _parents.Pop();
        }

        return _parents.TryPeek(out var parent) ? parent : null;
    }

    /// <summary>Judges a line of a block scalar, an item of a list, or a value on the line after its name.</summary>
    private void JudgeChild(FileLine line, Parent parent)
    {
        if (parent.IsBlock && parent.Secrecy is Secrecy.Certain)
        {
            if (!SecretValues.IsReference(line.Text.Trim()) && !line.Text.Contains("-----", StringComparison.Ordinal))
            {
                _document.Hide(line.Start, line.Text.Length);
            }
        }
        else if (parent.Secrecy is not Secrecy.None && Item().Match(line.Text) is { Success: true } item)
        {
            _values.JudgeItems(line.Start + item.Length, line.End, parent.Secrecy);
        }
    }

    [GeneratedRegex(
        """(?<![\w.\-])(?<name>(?>[\w.\-]+))(?:\[\w{0,40}\])?(?<quote>\\?["'`]|\*\*)?\]?(?>[ \t]*)"""
            + @"(?<separator>=>|:=|\?=|=(?![=~])|:(?!:|//))(?>[ \t]*)"
    )]
    private static partial Regex Name();

    /// <summary>Matches what can precede a name whose value is the rest of the line.</summary>
    [GeneratedRegex(
        """
            \A(?>\s*)(?:(?<comment>[\#;]+|//)(?>\s*))?(?:-[ ]+)*
            (?: (?:export|set|ENV|ARG|local|readonly|const|let|var|declare[ ]-\w)[ ]+ | Environment= | (?<words>(?:[A-Za-z]+[ ]){1,3}) )?
            (?<quote>["'$:])?\z
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Lead();

    /// <summary>Matches the end of a line whose value is on the following lines.</summary>
    [GeneratedRegex(
        @"\G(?:[&!]\w+ +(?=[|>]))?(?:(?<block>[|>][+\-0-9]{0,2})|[\[({\\]|array\(|&[a-z_\-]+)?(?>\s*)(?:(?<=\s)# .*)?\z"
    )]
    private static partial Regex Opening();

    [GeneratedRegex(@"\A(?>\s*)\[(?<name>[\w.\- ]{1,80})\]\s*\z")]
    private static partial Regex Section();

    /// <summary>Matches up to the value of a line that has no name of its own.</summary>
    [GeneratedRegex(
        """\A(?>\s*(?:- +)?)(?![\]})\[{]|//|["']?(?>[\w.\-/@<]+(?: [\w.\-]+){0,3})["']?(?::(?:\s|\z|["{\[])| +=))"""
    )]
    private static partial Regex Item();

    private sealed record Parent(string Name, int Column, Secrecy Secrecy, bool IsBlock);
}

/// <summary>A name and its separator in a line.</summary>
internal sealed record Assignment(FileLine Line, int NameColumn, int ValueColumn, string Separator)
{
    public bool StartsLine { get; init; }

    public bool IsComment { get; init; }

    public bool HasQuotedName { get; init; }

    /// <summary>The character before the name.</summary>
    public char Before => NameColumn == 0 ? ' ' : Line.Text[NameColumn - 1];

    public int ValueStart => Line.Start + ValueColumn;
}

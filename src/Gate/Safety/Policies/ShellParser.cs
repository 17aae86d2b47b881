using System.Text;

namespace Jarvis.Safety;

/// <summary>
/// One command in a shell script: the program, its arguments and the files that its output is redirected to.
/// </summary>
internal sealed record ShellCommand(IReadOnlyList<string> Words, IReadOnlyList<string> WritesTo);

/// <summary>
/// Parses a shell script just enough to find the programs that it runs. It is not a full shell parser and can be evaded
/// deliberately, so a user also reviews the script before it runs.
/// </summary>
internal sealed class ShellParser
{
    private const int MaxDepth = 8;
    private readonly List<ShellCommand> _commands = [];
    private readonly string _text;
    private readonly int _depth;
    private List<string> _words = [];
    private List<string> _outputFiles = [];
    private StringBuilder? _word;
    private bool _isRedirectTarget;
    private int _position;

    private ShellParser(string text, int depth)
    {
        _text = text;
        _depth = depth;
    }

    public static IReadOnlyList<ShellCommand> Parse(string text) => Parse(text, 0);

    private static List<ShellCommand> Parse(string text, int depth)
    {
        if (depth > MaxDepth)
        {
            return [];
        }

        var parser = new ShellParser(text, depth);
        parser.Parse();
        return parser._commands;
    }

    private void Parse()
    {
        while (_position < _text.Length)
        {
            var character = _text[_position++];
            switch (character)
            {
                case '\\':
                    if (_position < _text.Length && _text[_position++] is var escaped && escaped != '\n')
                    {
                        Add(escaped);
                    }
                    break;
                case '\'':
                    Add(ReadUntil('\''));
                    break;
                case '"':
                    ReadQuoted();
                    break;
                case '`':
                    ParseSubstitution(ReadUntil('`'));
                    break;
                case '$' or '<' or '>' when _position < _text.Length && _text[_position] == '(':
                    _position++;
                    ParseSubstitution(ReadUntilClosingParenthesis());
                    break;
                case '#' when _word is null:
                    while (_position < _text.Length && _text[_position] != '\n')
                    {
                        _position++;
                    }
                    break;
                case '>' or '<':
                    // A preceding number is a file descriptor.
                    if (_word?.ToString().All(char.IsAsciiDigit) == true)
                    {
                        _word = null;
                    }
                    EndWord();
                    while (_position < _text.Length && _text[_position] is '>' or '|' or '&' or '<')
                    {
                        _position++;
                    }
                    _isRedirectTarget = character == '>';
                    break;
                case ' ' or '\t' or '\r':
                    EndWord();
                    break;
                case ';' or '&' or '|' or '\n' or '(' or ')':
                    EndCommand();
                    break;
                default:
                    Add(character);
                    break;
            }
        }

        EndCommand();
    }

    private void ReadQuoted()
    {
        _word ??= new();
        while (_position < _text.Length && _text[_position++] is var character && character != '"')
        {
            if (character == '\\' && _position < _text.Length)
            {
                Add(_text[_position++]);
            }
            else if (character == '`')
            {
                ParseSubstitution(ReadUntil('`'));
            }
            else if (character == '$' && _position < _text.Length && _text[_position] == '(')
            {
                _position++;
                ParseSubstitution(ReadUntilClosingParenthesis());
            }
            else
            {
                Add(character);
            }
        }
    }

    /// <summary>The output of a command substitution is unknown, so <c>$</c> is used as a placeholder.</summary>
    private void ParseSubstitution(string text)
    {
        _commands.AddRange(Parse(text, _depth + 1));
        Add('$');
    }

    private string ReadUntil(char end)
    {
        var close = _text.IndexOf(end, _position);
        var inside = close < 0 ? _text[_position..] : _text[_position..close];
        _position = close < 0 ? _text.Length : close + 1;
        return inside;
    }

    private string ReadUntilClosingParenthesis()
    {
        var start = _position;
        var open = 1;
        while (_position < _text.Length && open > 0)
        {
            open += _text[_position++] switch
            {
                '(' => 1,
                ')' => -1,
                _ => 0,
            };
        }

        return _text[start..(open == 0 ? _position - 1 : _position)];
    }

    private void Add(char character) => (_word ??= new()).Append(character);

    private void Add(string text) => (_word ??= new()).Append(text);

    private void EndWord()
    {
        if (_word is null)
        {
            return;
        }

        (_isRedirectTarget ? _outputFiles : _words).Add(_word.ToString());
        _word = null;
        _isRedirectTarget = false;
    }

    private void EndCommand()
    {
        EndWord();
        if (_words.Count + _outputFiles.Count > 0)
        {
            _commands.Add(new(_words, _outputFiles));
        }

        _words = [];
        _outputFiles = [];
        _isRedirectTarget = false;
    }
}

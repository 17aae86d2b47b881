using System.Text;

namespace Jarvis.Safety;

/// <summary>One program in a shell's text, with what it is given and the files that it writes to.</summary>
internal sealed record ShellCommand(IReadOnlyList<string> Words, IReadOnlyList<string> WritesTo);

/// <summary>Takes a shell's text apart far enough to see which programs it names. It is no shell: who means to hide something from it can,
/// and so a person reads the text itself before it runs.</summary>
internal sealed class ShellReader
{
    private const int Deepest = 8;
    private readonly List<ShellCommand> _commands = [];
    private readonly string _text;
    private readonly int _depth;
    private List<string> _words = [];
    private List<string> _files = [];
    private StringBuilder? _word;
    private bool _toFile;
    private int _at;

    private ShellReader(string text, int depth) => (_text, _depth) = (text, depth);

    public static IReadOnlyList<ShellCommand> Read(string text) => Read(text, 0);

    private static List<ShellCommand> Read(string text, int depth)
    {
        if (depth > Deepest)
        {
            return [];
        }

        var reader = new ShellReader(text, depth);
        reader.Read();
        return reader._commands;
    }

    private void Read()
    {
        while (_at < _text.Length)
        {
            var letter = _text[_at++];
            switch (letter)
            {
                case '\\':
                    if (_at < _text.Length && _text[_at++] is var escaped && escaped != '\n')
                    {
                        Add(escaped);
                    }
                    break;
                case '\'':
                    Add(Until('\''));
                    break;
                case '"':
                    ReadQuoted();
                    break;
                case '`':
                    Nested(Until('`'));
                    break;
                case '$' or '<' or '>' when _at < _text.Length && _text[_at] == '(':
                    _at++;
                    Nested(UntilClosed());
                    break;
                case '#' when _word is null:
                    while (_at < _text.Length && _text[_at] != '\n')
                    {
                        _at++;
                    }
                    break;
                case '>' or '<':
                    // A number before it says which stream is meant.
                    if (_word?.ToString().All(char.IsAsciiDigit) == true)
                    {
                        _word = null;
                    }
                    EndWord();
                    while (_at < _text.Length && _text[_at] is '>' or '|' or '&' or '<')
                    {
                        _at++;
                    }
                    _toFile = letter == '>';
                    break;
                case ' ' or '\t' or '\r':
                    EndWord();
                    break;
                case ';' or '&' or '|' or '\n' or '(' or ')':
                    EndCommand();
                    break;
                default:
                    Add(letter);
                    break;
            }
        }

        EndCommand();
    }

    private void ReadQuoted()
    {
        _word ??= new();
        while (_at < _text.Length && _text[_at++] is var letter && letter != '"')
        {
            if (letter == '\\' && _at < _text.Length)
            {
                Add(_text[_at++]);
            }
            else if (letter == '`')
            {
                Nested(Until('`'));
            }
            else if (letter == '$' && _at < _text.Length && _text[_at] == '(')
            {
                _at++;
                Nested(UntilClosed());
            }
            else
            {
                Add(letter);
            }
        }
    }

    /// <summary>What a command in a word gives is not known: a <c>$</c> stands for it.</summary>
    private void Nested(string text)
    {
        _commands.AddRange(Read(text, _depth + 1));
        Add('$');
    }

    private string Until(char end)
    {
        var close = _text.IndexOf(end, _at);
        var inside = close < 0 ? _text[_at..] : _text[_at..close];
        _at = close < 0 ? _text.Length : close + 1;
        return inside;
    }

    private string UntilClosed()
    {
        var (from, open) = (_at, 1);
        while (_at < _text.Length && open > 0)
        {
            open += _text[_at++] switch
            {
                '(' => 1,
                ')' => -1,
                _ => 0,
            };
        }

        return _text[from..(open == 0 ? _at - 1 : _at)];
    }

    private void Add(char letter) => (_word ??= new()).Append(letter);

    private void Add(string text) => (_word ??= new()).Append(text);

    private void EndWord()
    {
        if (_word is null)
        {
            return;
        }

        (_toFile ? _files : _words).Add(_word.ToString());
        (_word, _toFile) = (null, false);
    }

    private void EndCommand()
    {
        EndWord();
        if (_words.Count + _files.Count > 0)
        {
            _commands.Add(new(_words, _files));
        }

        (_words, _files, _toFile) = ([], [], false);
    }
}

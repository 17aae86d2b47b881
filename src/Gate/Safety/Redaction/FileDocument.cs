using System.Text;

namespace Jarvis.Safety;

/// <summary>
/// A file's text, in which rules mark the secrets. The rules see line feeds and no byte order mark. The result has the
/// lines and line endings of the original.
/// </summary>
internal sealed class FileDocument
{
    private readonly string _byteOrderMark;
    private readonly string[] _sourceLines;
    private readonly bool[] _hidden;
    private readonly bool[] _public;

    public FileDocument(string path, string text)
    {
        Path = path;
        _byteOrderMark = text.StartsWith('\uFEFF') ? "\uFEFF" : "";
        _sourceLines = text[_byteOrderMark.Length..].Split('\n');
        List<FileLine> lines = new(_sourceLines.Length);
        var start = 0;
        foreach (var line in _sourceLines)
        {
            lines.Add(new(start, line.TrimEnd('\r')));
            start = lines[^1].End + 1;
        }

        Lines = lines;
        Text = string.Join('\n', lines.Select(line => line.Text));
        _hidden = new bool[Text.Length + 1];
        _public = new bool[Text.Length + 1];
    }

    /// <summary>Empty if the text has no known path.</summary>
    public string Path { get; }

    public string Text { get; }

    public IReadOnlyList<FileLine> Lines { get; }

    public bool IsHidden(int index) => _hidden[index];

    public bool IsPublic(int index) => _public[index];

    public void Hide(int start, int length) => _hidden.AsSpan(start, length).Fill(true);

    /// <summary>Exempts a digest, an ID or a public key from the rule for random strings.</summary>
    public void MarkPublic(int start, int length) => _public.AsSpan(start, length).Fill(true);

    /// <summary>Hides a value if it is a secret at a place with this secrecy.</summary>
    public void Judge(int start, int length, Secrecy secrecy)
    {
        if (secrecy is Secrecy.Public)
        {
            MarkPublic(start, length);
        }
        else if (secrecy is not Secrecy.None && SecretValues.IsSecret(Text.Substring(start, length), secrecy))
        {
            Hide(start, length);
        }
    }

    /// <summary>Returns the text with one marker for each hidden part of a line.</summary>
    public string Render()
    {
        var result = new StringBuilder(_byteOrderMark, Text.Length);
        foreach (var (number, line) in Lines.Index())
        {
            result.Append(number == 0 ? "" : "\n");
            var indent = line.Indent;
            var wasHidden = false;
            for (var column = 0; column < line.Text.Length; column++)
            {
                var isHidden = column >= indent && _hidden[line.Start + column];
                if (!isHidden)
                {
                    result.Append(line.Text[column]);
                }
                else if (!wasHidden)
                {
                    result.Append(SecretRedactor.Blank);
                }

                wasHidden = isHidden;
            }

            result.Append(_sourceLines[number].AsSpan(line.Text.Length));
        }

        return result.ToString();
    }
}

/// <summary>A line without its ending. <c>Start</c> is its index in <see cref="FileDocument.Text"/>.</summary>
internal readonly record struct FileLine(int Start, string Text)
{
    public int End => Start + Text.Length;

    public int Indent => Text.Length - Text.AsSpan().TrimStart().Length;
}

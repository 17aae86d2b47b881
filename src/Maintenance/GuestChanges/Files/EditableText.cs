using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>
/// A text file as a reader sees it: redacted, without invisible characters, and with line feeds. Edits apply to that text,
/// and are merged into the file's bytes. A line that differs from the file's own is locked.
/// </summary>
internal sealed class EditableText
{
    [Limit("Bytes of a file that a change inside a guest writes or edits")]
    public const int MaxBytes = 256 * 1024;

    private static readonly Encoding PlainUtf8 = new UTF8Encoding(false, throwOnInvalidBytes: true);

    /// <summary>Maps each byte to a character and back, and so keeps the bytes of any other single-byte encoding too.</summary>
    private static readonly Encoding Latin1 = Encoding.GetEncoding(
        "iso-8859-1",
        EncoderFallback.ExceptionFallback,
        DecoderFallback.ExceptionFallback
    );

    private static readonly Encoding[] EncodingsWithMark =
    [
        new UTF8Encoding(true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
    ];

    private readonly string _name;
    private readonly Encoding _encoding;
    private readonly Func<string, string> _redact;
    private readonly List<Line> _lines;

    /// <param name="name">Names the file in errors.</param>
    /// <param name="bytes">The file's content.</param>
    /// <param name="redact">Redacts a text.</param>
    /// <exception cref="WrongStateException">The file is binary or too large.</exception>
    public EditableText(string name, byte[] bytes, Func<string, string> redact)
    {
        _name = name;
        _redact = redact;
        _encoding = Array.Find(EncodingsWithMark, encoding => bytes.AsSpan().StartsWith(encoding.Preamble))
            ?? (Utf8.IsValid(bytes) ? PlainUtf8 : Latin1);
        var source = Decode(bytes);
        RequireFewLines(source);
        Text = VisibleText.Create(source, redact);
        _lines = Align(source.Split('\n'), Text.Split('\n'));
    }

    public string Text { get; }

    /// <summary>A hash of <see cref="Text"/>. A hash of the bytes would let its holder test guesses of a redacted value.</summary>
    public string Version => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Text)))[..16];

    /// <summary>The first line has the number 1.</summary>
    public IReadOnlyList<int> LockedLines =>
        [.. _lines.Index().Where(line => line.Item.IsLocked).Select(line => line.Index + 1)];

    public static bool HasMarker(string text) => text.Contains(SecretRedactor.Blank, StringComparison.Ordinal);

    /// <summary>Returns <see cref="Text"/> after the edits, each of which applies to the result of those before it.</summary>
    public string Edit(IEnumerable<TextEdit> edits)
    {
        var text = Text;
        foreach (var (index, edit) in edits.Index())
        {
            if (edit.Old is null)
            {
                var separator = text is [] or [.., '\n'] ? "" : "\n";
                text += separator + edit.New + (edit.New.EndsWith('\n') ? "" : "\n");
                continue;
            }

            var start = text.IndexOf(edit.Old, StringComparison.Ordinal);
            if (start < 0 || text.IndexOf(edit.Old, start + 1, StringComparison.Ordinal) >= 0)
            {
                throw Refuse(
                    start < 0
                        ? $"the old text of edit {index + 1} is not in the file. Read the file, and copy the text exactly"
                        : $"the old text of edit {index + 1} occurs more than once. Add a line next to it"
                );
            }

            text = text[..start] + edit.New + text[(start + edit.Old.Length)..];
        }

        return text;
    }

    /// <summary>Returns the bytes of the file with a new text. Every unchanged line keeps its bytes.</summary>
    /// <param name="newText">An edited <see cref="Text"/>.</param>
    /// <param name="fill">Replaces the placeholders in a new line.</param>
    /// <exception cref="WrongStateException">The edit would change or reveal hidden text, or does not fit the file.</exception>
    public byte[] Merge(string newText, Func<string, string> fill)
    {
        RequireFewLines(newText);
        List<Line> lines = [];
        var ending = "";
        foreach (var line in TextDiff.CompareLines(Text.Split('\n'), newText.Split('\n')))
        {
            var old = line.OldNumber is { } number ? _lines[number - 1] : null;
            if (line.Kind is DiffLineKind.Removed && old!.IsLocked)
            {
                throw Refuse(
                    $"line {line.OldNumber} has redacted or invisible text, so it cannot be changed, moved or removed. "
                        + "Edit only other lines, or use a script"
                );
            }

            if (line.Kind is DiffLineKind.Added && HasMarker(line.Text))
            {
                throw Refuse("a new line contains the marker of a redacted value");
            }

            // A new line ends like the one that it replaces or follows.
            ending = string.IsNullOrEmpty(old?.Ending) ? ending : old.Ending;
            if (line.Kind is not DiffLineKind.Removed)
            {
                lines.Add(old ?? new(line.Text, fill(line.Text), ending, IsLocked: false));
            }
        }

        // A value can be redacted because of the line before it.
        var merged = Join(lines);
        var shown = VisibleText.Create(merged, _redact).Split('\n');
        if (
            shown.Length != lines.Count
            || lines.Zip(shown).Any(pair => pair.First.IsLocked && pair.First.Shown != pair.Second)
        )
        {
            throw Refuse(
                "the edit changes which text is redacted. Keep the lines around a redacted value, and add no private key"
            );
        }

        return Encode(merged);
    }

    /// <summary>Pairs the lines. Where the numbers differ, as for a private key, the first shown line stands for all.</summary>
    private static List<Line> Align(string[] source, string[] shown)
    {
        var own = source.Select((text, index) => Line.Parse(text, isLast: index == source.Length - 1)).ToList();
        List<Line> lines = [];
        List<Line> hidden = [];
        List<string> replacements = [];
        foreach (var line in TextDiff.CompareLines(own.ConvertAll(line => line.Shown), shown))
        {
            switch (line.Kind)
            {
                case DiffLineKind.Removed:
                    hidden.Add(own[line.OldNumber!.Value - 1]);
                    break;
                case DiffLineKind.Added:
                    replacements.Add(line.Text);
                    break;
                case DiffLineKind.Unchanged when hidden.Count > 0 && replacements.Count == 0:
                    // The lines before it are not shown at all, so this one stands for them.
                    hidden.Add(own[line.OldNumber!.Value - 1]);
                    replacements.Add(line.Text);
                    AddLocked();
                    break;
                default:
                    AddLocked();
                    lines.Add(own[line.OldNumber!.Value - 1]);
                    break;
            }
        }

        if (hidden.Count > 0 && replacements.Count == 0)
        {
            lines[^1] = Line.Combine(lines[^1].Shown, [lines[^1], .. hidden]);
        }

        AddLocked();
        return lines;

        void AddLocked()
        {
            lines.AddRange(
                hidden.Count == replacements.Count
                    ? hidden.Zip(replacements, (line, text) => line with { Shown = text, IsLocked = true })
                    : replacements.Select((text, index) => Line.Combine(text, index == 0 ? hidden : []))
            );
            hidden.Clear();
            replacements.Clear();
        }
    }

    private string Join(List<Line> lines)
    {
        var usualEnding =
            _lines.Count(line => line.Ending is "\r\n") > _lines.Count(line => line.Ending is "\n") ? "\r\n" : "\n";
        var written = lines.FindAll(line => line.Source is not null);
        return string.Concat(
                written.SkipLast(1).Select(line => line.Source + (line.Ending is "" ? usualEnding : line.Ending))
            ) + written.LastOrDefault()?.Source;
    }

    private string Decode(byte[] bytes)
    {
        try
        {
            var text = _encoding.GetString(bytes.AsSpan(_encoding.Preamble.Length));
            var isBinary = text.Any(character => character is '\0' || (_encoding == Latin1 && character < '\t'));
            return isBinary ? throw Refuse("it is a binary file") : text;
        }
        catch (DecoderFallbackException)
        {
            throw Refuse("it is a binary file");
        }
    }

    private byte[] Encode(string text)
    {
        try
        {
            byte[] bytes = [.. _encoding.Preamble, .. _encoding.GetBytes(text)];
            return bytes.Length <= MaxBytes ? bytes : throw Refuse($"it would be larger than {Sizes.Format(MaxBytes)}");
        }
        catch (EncoderFallbackException)
        {
            throw Refuse("it is not in UTF-8, and its encoding lacks a character of the new text");
        }
    }

    private void RequireFewLines(string text)
    {
        if (text.AsSpan().Count('\n') > TextDiff.MaxLines)
        {
            throw Refuse($"it has more than {TextDiff.MaxLines} lines. Use a script");
        }
    }

    private WrongStateException Refuse(string reason) => new($"Cannot edit {_name}: {reason}.", "files");

    /// <summary><c>Source</c> is the file's own text without the last line ending. It is null if an earlier line has it.</summary>
    private sealed record Line(string Shown, string? Source, string Ending, bool IsLocked)
    {
        public static Line Parse(string text, bool isLast) =>
            text switch
            {
                _ when isLast => new(text, text, "", IsLocked: false),
                [.. var body, '\r'] => new(body, body, "\r\n", IsLocked: false),
                _ => new(text, text, "\n", IsLocked: false),
            };

        public static Line Combine(string shown, List<Line> lines)
        {
            var source = string.Concat(lines.Select(line => line.Source + line.Ending));
            var last = lines.FindLast(line => line.Source is not null);
            return new(shown, last is null ? null : source[..^last.Ending.Length], last?.Ending ?? "", IsLocked: true);
        }
    }
}

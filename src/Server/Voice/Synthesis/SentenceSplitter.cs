using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Voice;

/// <summary>Splits a streamed answer into sentences and converts each to speakable text.</summary>
/// <param name="lowLatency">
/// True if a listener is waiting. The first clause may then be returned on its own, so that speech starts sooner.
/// </param>
internal sealed partial class SentenceSplitter(bool lowLatency = false)
{
    /// <summary>The spoken equivalent of the warning on an answer that claims an action without a receipt.</summary>
    public const string UnverifiedWarning = "Careful: there is no record that this was done.";
    private const int MinSentenceLength = 4;
    private const int MinClauseLength = 16;
    private static readonly string[] Abbreviations =
    [
        "e.g.",
        "i.e.",
        "vs.",
        "approx.",
        "ca.",
        "no.",
        "mr.",
        "dr.",
        "incl.",
        "max.",
        "min.",
    ];
    private readonly StringBuilder _pending = new();
    private bool _inCodeBlock;
    private bool _splitEarly = lowLatency;

    /// <summary>The built-in assistant's text is complete at once, and waits for the spoken form of its results.</summary>
    private bool _isBuiltIn;

    /// <summary>Splits a complete text.</summary>
    public static IReadOnlyList<string> Split(string text)
    {
        var splitter = new SentenceSplitter();
        return [.. splitter.Add(text), .. splitter.Flush()];
    }

    /// <summary>Appends text and returns the sentences that are now complete.</summary>
    public IReadOnlyList<string> Add(string text)
    {
        _pending.Append(text);
        return TakeSentences(flush: false);
    }

    /// <summary>
    /// Returns the sentences to speak for a turn event. Text before a tool call is flushed, so that it does not wait
    /// for the call.
    /// </summary>
    public IReadOnlyList<string> Add(TurnEvent turnEvent)
    {
        switch (turnEvent)
        {
            case TurnEvent.Routed routed:
                _isBuiltIn = routed.Provider is RuleBasedChatClient.Name;
                return [];
            case TurnEvent.Token token:
                _pending.Append(token.Text);
                return _isBuiltIn ? [] : TakeSentences(flush: false);
            case TurnEvent.Presented presented:
                foreach (var result in presented.Results)
                {
                    _pending.Replace(result.Text, result.SpokenText ?? result.Text);
                }

                return [];
            case TurnEvent.ToolStarted or TurnEvent.Finished:
                return Flush();
            case TurnEvent.Unproven:
                return [.. Flush(), UnverifiedWarning];
            case TurnEvent.Failed failed:
                return [.. Flush(), failed.Message];
            default:
                return [];
        }
    }

    /// <summary>Returns the remaining text.</summary>
    public IReadOnlyList<string> Flush() => TakeSentences(flush: true);

    private List<string> TakeSentences(bool flush)
    {
        var text = _pending.ToString();
        var result = new List<string>();
        var start = 0;
        for (var index = 0; index < text.Length; index++)
        {
            if (
                text[index] != '\n'
                && !(
                    index + 1 < text.Length
                    && char.IsWhiteSpace(text[index + 1])
                    && (IsSentenceEnd(text, start, index) || _splitEarly && IsClauseEnd(text, start, index))
                )
            )
            {
                continue;
            }

            if (ToSpeakableText(text[start..(index + 1)]) is { Length: > 0 } sentence)
            {
                result.Add(sentence);
                _splitEarly = false;
            }

            start = index + 1;
        }

        if (flush && ToSpeakableText(text[start..]) is { Length: > 0 } rest)
        {
            result.Add(rest);
        }

        _pending.Clear();
        if (!flush)
        {
            _pending.Append(text, start, text.Length - start);
        }

        return result;
    }

    private static bool IsSentenceEnd(string text, int start, int index) =>
        text[index] is '.' or '!' or '?'
        && index - start + 1 >= MinSentenceLength
        && !IsAbbreviation(text, start, index);

    /// <summary>Never splits inside a link.</summary>
    private static bool IsClauseEnd(string text, int start, int index) =>
        text[index] is ',' or ':' or ';'
        && index - start + 1 >= MinClauseLength
        && !text.AsSpan(start, index - start).Contains('[');

    private static bool IsAbbreviation(string text, int start, int index)
    {
        var sentence = text[start..(index + 1)].TrimStart();
        // "1." is a list number, not the end of a sentence.
        return Abbreviations.Contains(
                sentence[(sentence.LastIndexOfAny([' ', '(']) + 1)..],
                StringComparer.OrdinalIgnoreCase
            ) || sentence[..^1].All(char.IsAsciiDigit);
    }

    /// <summary>Removes Markdown and code blocks, and spells out units.</summary>
    private string ToSpeakableText(string line)
    {
        if (line.TrimStart().StartsWith("```", StringComparison.Ordinal))
        {
            _inCodeBlock = !_inCodeBlock;
            return "";
        }

        if (_inCodeBlock)
        {
            return "";
        }

        var text = MarkupPattern.Replace(LinkPattern.Replace(line, "$1"), " ");
        text = ExtraDecimalsPattern.Replace(text, "$1");
        foreach (var (unit, words) in Units)
        {
            text = text.Replace(unit, words, StringComparison.Ordinal);
        }

        text = string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return text.Any(char.IsLetterOrDigit) ? text : "";
    }

    private static readonly (string Unit, string Words)[] Units =
    [
        ("MiB/s", " megabytes a second"),
        ("MB/s", " megabytes a second"),
        ("KiB/s", " kilobytes a second"),
        ("kB/s", " kilobytes a second"),
        ("GiB", " gigabytes"),
        ("MiB", " megabytes"),
        ("TiB", " terabytes"),
        ("KiB", " kilobytes"),
        (" GB", " gigabytes"),
        (" MB", " megabytes"),
        (" TB", " terabytes"),
        (" %", " percent"),
        ("%", " percent"),
        ("°C", " degrees"),
        (" ms", " milliseconds"),
    ];

    [GeneratedRegex(@"\[([^\]]*)\]\([^)]*\)")]
    private static partial Regex LinkPattern { get; }

    [GeneratedRegex(@"`pveum [^`]*`|[*_`#>|“”""]+|^\s*[-•]\s|<[^>]*>")]
    private static partial Regex MarkupPattern { get; }

    /// <summary>Keeps one decimal digit. IP addresses, which have several dots, do not match.</summary>
    [GeneratedRegex(@"(?<![\d.])(\d+\.\d)\d+(?![\d.])")]
    private static partial Regex ExtraDecimalsPattern { get; }
}

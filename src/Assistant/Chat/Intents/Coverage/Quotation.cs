using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Quotes parts of a message.</summary>
internal static class Quotation
{
    private const int MaxQuotes = 3;
    private const int MaxQuoteLength = 60;

    /// <summary>Words with at most this many words between them are quoted as one phrase.</summary>
    private const int MaxQuoteGap = 2;

    /// <summary>Returns the tokens with these indexes as a list of phrases in quotation marks, or null for none.</summary>
    public static string? Create(IReadOnlyList<Token> tokens, IEnumerable<int> indexes)
    {
        var ranges = new List<(int First, int Last)>();
        foreach (var index in indexes.Distinct().Order())
        {
            if (ranges is [.., var previous] && index - previous.Last <= MaxQuoteGap + 1)
            {
                ranges[^1] = (previous.First, index);
            }
            else
            {
                ranges.Add((index, index));
            }
        }

        var quotes = ranges
            .Select(r => Token.Join(tokens.Skip(r.First).Take(r.Last - r.First + 1)))
            .Select(text => $"“{PlainText.Shown(text, MaxQuoteLength)}”");
        return ranges.Count == 0 ? null : DisplayFormat.List(quotes, MaxQuotes);
    }
}

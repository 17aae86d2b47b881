using System.Text;
using Jarvis.Platform.Search;

namespace Jarvis.Assistant.Chat;

/// <summary>Recognizes a message in another language. The manual and the tools serve as the English dictionary.</summary>
internal sealed class EnglishDetector(IEnumerable<Capability> capabilities)
{
    private readonly HashSet<string> _words =
    [
        .. capabilities.SelectMany(entry => entry.Examples.Append(entry.Text)).SelectMany(Terms.SplitWords),
    ];

    /// <summary>Whether half of the words are unknown, apart from names and the values of the best match.</summary>
    public bool IsForeign(MatchRequest request, Candidate? best)
    {
        var values = best?.Arguments.Values.ToJsonString() ?? "";
        var words = request
            .Tokens.Where(token => token.Name is null && token.Text.All(char.IsLetter) && !values.Mentions(token.Text))
            .Select(token => token.Corrected)
            .ToList();
        var unknown = words.FindAll(word =>
            !_words.Contains(word) && !request.Message.Lexicon.Contains(word) && !Vocabulary.IsCorrectlySpelled(word)
        );
        // One unknown word is more likely a typo or a technical term, and so are two in "restart the ad blocker".
        var hasSeveral = unknown.Count > 1 && !words.Contains("the");
        return unknown.Count * 2 >= words.Count && (hasSeveral || !unknown.TrueForAll(w => Ascii.IsValid(w)));
    }
}

using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>One word of a message, or one name that may span several words.</summary>
/// <param name="Text">The normalized text.</param>
/// <param name="Corrected">The text with a typo corrected.</param>
/// <param name="Position">The index of the first word in <see cref="TokenizedText.Words"/>.</param>
/// <param name="Classes">The word classes that a pattern can refer to, such as <c>&lt;number&gt;</c>.</param>
internal sealed partial record Token(string Text, string Corrected, int Position, IReadOnlyList<string> Classes)
{
    public const string NameClass = "<name>";

    /// <summary>A guest that the message names and the action leaves out.</summary>
    public const string SparedClass = "<spared>";

    /// <summary>The punctuation before the token, as in <see cref="TokenizedText.Breaks"/>.</summary>
    public char Break { get; init; } = ' ';

    public Mention? Name { get; init; }

    public static IReadOnlyList<Token> Split(Utterance message, IReadOnlyList<Mention> mentions)
    {
        var words = message.Tokenized.Words;
        var tokens = new List<Token>();
        for (var position = 0; position < words.Count; )
        {
            var name = mentions.FirstOrDefault(m => m.Length > 0 && m.At == position);
            var length = name?.Length ?? 1;
            var text = string.Join(' ', words.Skip(position).Take(length));
            var corrected = message.Corrected.Words[position];
            var classes = name is null ? GetClasses(text, corrected, message.Lexicon) : GetClasses(name);
            tokens.Add(
                new(text, corrected, position, classes) { Break = message.Tokenized.Breaks[position], Name = name }
            );
            position += length;
        }

        return tokens;
    }

    /// <summary>Returns one clause of words in which the names are masked.</summary>
    public static IReadOnlyList<Token> FromWords(IEnumerable<string> words) =>
        [.. words.Select((word, at) => new Token(word, word, at, word is [>= '0' and <= '9', ..] ? ["<digits>"] : []))];

    /// <summary>Writes tokens as text that parses to the same words and clauses.</summary>
    public static string Join(IEnumerable<Token> tokens) =>
        string.Concat(tokens.Select(t => t.Break is ' ' ? $" {t.Text}" : $"{t.Break} {t.Text}"))
            .TrimStart(' ', ',', '.', '?');

    private static string[] GetClasses(Mention name) =>
        name switch
        {
            { Guest: not null } => [NameClass, "<guest>"],
            { Node: not null } => [NameClass, "<node>"],
            { Storage: not null } => [NameClass, "<storage>"],
            _ => [NameClass, "<group>"],
        };

    private static string[] GetClasses(string word, string corrected, Lexicon lexicon)
    {
        if (QuantityParser.ParseNumber(word) is not null)
        {
            return Vmid().IsMatch(word) ? ["<number>", "<vmid>"] : ["<number>"];
        }

        if (Duration().IsMatch(word))
        {
            return ["<duration>", "<digits>"];
        }

        if (QuantityParser.ParseSize([word]) is not null)
        {
            return ["<size>", "<digits>"];
        }

        if (Clock().IsMatch(word))
        {
            return ["<clock>", "<digits>"];
        }

        if (char.IsAsciiDigit(word.FirstOrDefault()))
        {
            return ["<digits>"];
        }

        return lexicon.Contains(word) || lexicon.Contains(corrected) ? [] : ["<unknown>"];
    }

    [GeneratedRegex(@"\A[1-9][0-9]{2,8}\z")]
    private static partial Regex Vmid();

    [GeneratedRegex(@"\A[0-9]{1,3}(?:h|hrs?|d|w|mins?)\z")]
    private static partial Regex Duration();

    [GeneratedRegex(@"\A[0-9]{1,2}(?:(?:[:.][0-9]{2})?(?:am|pm)|:[0-9]{2})\z")]
    private static partial Regex Clock();
}

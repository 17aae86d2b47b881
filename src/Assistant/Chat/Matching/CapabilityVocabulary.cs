using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;

namespace Jarvis.Assistant.Chat;

/// <summary>The words that a capability's title, summary and examples use, without their endings.</summary>
internal sealed partial class CapabilityVocabulary
{
    private const int MinStemLength = 3;
    private static readonly string[] Endings = ["ing", "ies", "ed", "es", "s", "e", "y"];
    private static readonly string[] UndoingVerbs = WordLists.Get("undoing-verbs");

    private readonly IReadOnlyList<string> _examples;
    private readonly HashSet<string> _name;
    private readonly HashSet<string> _words;

    /// <summary>The ways to ask for a tool: its title, its name and its examples.</summary>
    private readonly List<IReadOnlyList<string>> _phrases;
    private readonly HashSet<string> _verbs;

    /// <summary>The parser's actions for those verbs, by which their synonyms count too.</summary>
    private readonly HashSet<ActionKind> _actions;

    public CapabilityVocabulary(Capability capability)
    {
        _examples = capability.Examples;
        _name = [.. Split(capability.Id)];
        string[] texts = [.. _examples, .. capability.Aliases, capability.Text, capability.Title, capability.Summary];
        _words = [.. texts.SelectMany(Split), .. _name];

        string[] phrases =
            capability.Kind is CapabilityKind.Tool
                ? [ToolTitles.Describe(capability.Id), capability.Id, .. _examples]
                : [];
        _phrases = [.. phrases.Select(GetWords)];
        var openers = _phrases.SelectMany(words =>
            words.Where(w => !w.EndsWith("ly", StringComparison.Ordinal)).Take(1)
        );
        _verbs = [.. openers.Where(word => word is "do" || !Vocabulary.IsStopWord(word)).Select(Stem)];
        _actions = [.. _phrases.Select(words => FindAction(words, 0)).OfType<ActionKind>()];
        IsDeletion =
            _phrases is [var title, ..] && FindAction(title, 0) is ActionKind.Destroy or ActionKind.DeleteSnapshot;
    }

    public bool IsDeletion { get; }

    public static string Stem(string word) =>
        Array.Find(Endings, e => word.Length - e.Length >= MinStemLength && word.EndsWith(e, StringComparison.Ordinal))
            is { } ending
            ? word[..^ending.Length]
            : word;

    public bool Contains(string text) => Split(text).All(_words.Contains);

    public bool HasExampleEndingIn(string phrase) =>
        _examples.Any(example => example.EndsWith($" {phrase}", StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether the capability ends or removes something, so that "remove" or "off" asks for it.</summary>
    public bool IsUndoing => Array.Exists(UndoingVerbs, IsInName);

    public bool IsInExamples(string word) => _examples.SelectMany(Split).Contains(Stem(word));

    /// <summary>Whether an example has the placeholder, so that the tool answers questions about such a name.</summary>
    public bool HasPlaceholder(string placeholder) =>
        _examples.Any(example => example.Contains(placeholder, StringComparison.Ordinal));

    public bool HasExampleWithout(string placeholder) =>
        _examples.Any(example => !example.Contains(placeholder, StringComparison.Ordinal));

    /// <summary>Whether an example has the word after a negation, as in "which guests have no backup".</summary>
    public bool IsNegatedInExample(string word) =>
        _examples.Any(example =>
            GetWords(example)
                .SkipWhile(other => other is not ("no" or "not" or "never" or "without"))
                .Skip(1)
                .Any(other => Stem(other) == Stem(word))
        );

    public bool IsInName(string word) => _name.Contains(Stem(word));

    /// <summary>Returns the positions of the tool's verbs among the words of a message.</summary>
    public List<int> FindVerbs(TokenizedText message) =>
        [
            .. from word in message.Words.Index()
            let action = FindAction(message.Words, word.Index)
            where _verbs.Contains(Stem(word.Item)) || (action is { } kind && _actions.Contains(kind))
            select word.Index,
        ];

    /// <summary>Whether the message has every word of one of the phrases, apart from its verb.</summary>
    public bool HasObject(MatchRequest request)
    {
        var stems = request.Message.Masked.Words.Select(Stem).ToHashSet();
        return _phrases
            .Select(words => words.Skip(1).Where(word => !Vocabulary.IsStopWord(word)).Select(Stem).ToList())
            .Any(nouns => stems.IsSupersetOf(nouns) && nouns.Count + request.Mentions.Count > 0);
    }

    private static ActionKind? FindAction(IReadOnlyList<string> words, int index) =>
        Vocabulary.FindAction(words, index) is { } found && found.At == index ? found.Action : null;

    /// <summary>Returns the normalized words of an example, without its placeholders.</summary>
    private static IReadOnlyList<string> GetWords(string example) =>
        TokenizedText.Parse(Placeholder().Replace(example, "it").Replace('_', ' ')).Words;

    private static IEnumerable<string> Split(string text) =>
        text.Split(['.', ',', ':', ';', '/', '#'])
            .SelectMany(part => TokenizedText.Parse(part.Replace('_', ' ').Replace('-', ' ')).Words)
            .Select(Stem);

    [GeneratedRegex(@"\{[a-z]+\}")]
    private static partial Regex Placeholder();
}

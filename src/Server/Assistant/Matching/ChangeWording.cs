using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Platform.Tools;
using Jarvis.Server.Search;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>The verbs and objects with which a tool's name, title and examples ask for it.</summary>
internal sealed class ChangeWording
{
    private static readonly string[] TargetPlaceholders = ["{guest}", "{node}", "{storage}"];

    private readonly List<(string Text, IReadOnlyList<string> Words)> _phrases;
    private readonly HashSet<string> _verbs;

    /// <summary>The parser's actions for those verbs, by which their synonyms count too.</summary>
    private readonly HashSet<ActionKind> _actions;

    public ChangeWording(Capability tool)
    {
        string[] phrases = [ToolTitles.Describe(tool.Id), tool.Id, .. tool.Examples];
        _phrases = [.. phrases.Select(text => (text, CapabilityVocabulary.GetWords(text)))];
        // In "run apt update", the command is a verb too.
        var commands = tool
            .Examples.Select(CapabilityVocabulary.GetWords)
            .Select(words => words is ["run", var command, ..] ? command : null);
        _verbs =
        [
            .. _phrases
                .Select(phrase => phrase.Words.FirstOrDefault(w => !w.EndsWith("ly", StringComparison.Ordinal)))
                .Concat(commands)
                .OfType<string>()
                .Where(word => word is "do" || !Vocabulary.IsStopWord(word))
                .Select(CapabilityVocabulary.Stem),
        ];
        _actions = [.. _phrases.Select(phrase => FindAction(phrase.Words, 0)).OfType<ActionKind>()];
        IsDeletion = FindAction(_phrases[0].Words, 0) is ActionKind.Destroy or ActionKind.DeleteSnapshot;
    }

    public bool IsDeletion { get; }

    /// <summary>Returns the positions of the tool's verbs among the words of a message.</summary>
    public List<int> FindVerbs(TokenizedText message) =>
        [
            .. Enumerable
                .Range(0, message.Words.Count)
                .Where(index =>
                    _verbs.Contains(CapabilityVocabulary.Stem(message.Words[index]))
                    || FindAction(message.Words, index) is { } action && _actions.Contains(action)
                ),
        ];

    /// <summary>Whether the message has every word and target that follows the verb in one of the phrases.</summary>
    public bool HasObject(MatchRequest request)
    {
        var stems = request.Message.Masked.Words.Select(CapabilityVocabulary.Stem).ToHashSet();
        var searchText = request.SearchText;
        return _phrases.Exists(phrase =>
            phrase
                .Words.Skip(1)
                .All(word => Vocabulary.IsStopWord(word) || stems.Contains(CapabilityVocabulary.Stem(word)))
            && TargetPlaceholders.All(target =>
                !phrase.Text.Contains(target, StringComparison.Ordinal)
                || searchText.Contains(target, StringComparison.Ordinal)
            )
        );
    }

    private static ActionKind? FindAction(IReadOnlyList<string> words, int index) =>
        Vocabulary.FindAction(words, index) is { } found && found.At == index ? found.Action : null;
}

using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Search;

internal enum RequestForm
{
    Unknown,

    /// <summary>Asks for information: "is the door locked", "list the VMs".</summary>
    Question,

    /// <summary>Asks for an action: "lock the door".</summary>
    Command,

    /// <summary>Asks for instructions: "how do I add a user".</summary>
    HowTo,
}

/// <summary>
/// Recognizes the form of a request by its first words. Words and embeddings hardly distinguish "is the door locked"
/// from "lock the door".
/// </summary>
internal sealed partial class RequestClassifier
{
    private static readonly FrozenSet<string> QuestionWords = (
        "is are was were do does did has have what whats which when where who whos why how any anything anyone "
        + "am should would will can could show list"
    )
        .Split(' ')
        .ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Words that start some examples of actions, but are as likely to start a request for information.</summary>
    private static readonly string[] AmbiguousWords = ["i", "the", "get", "go", "new", "snapshot", "update", "{node}"];

    private readonly FrozenSet<string> _commandWords;

    /// <summary>Learns the command verbs from the tools: the first words that occur only in examples of actions.</summary>
    public RequestClassifier(IEnumerable<Capability> tools)
    {
        var firstWords = tools
            .SelectMany(tool => tool.Examples, (tool, example) => (Tool: tool, Word: GetFirstWord(example)))
            .ToLookup(pair => AnswersQuestions(pair.Tool), pair => pair.Word);
        _commandWords = firstWords[false]
            .Except(firstWords[true])
            .Except(AmbiguousWords)
            .ToFrozenSet(StringComparer.Ordinal);
    }

    /// <summary>Whether any example of the tool is a question. The other tools are actions.</summary>
    public static bool AnswersQuestions(Capability tool) => tool.Examples.Any(IsQuestion);

    public static bool IsQuestion(string text) => QuestionWords.Contains(GetFirstWord(text));

    /// <summary>Removes "how do I" and the like, which say nothing about the subject.</summary>
    public static string RemoveHowTo(string text) => HowTo.Replace(text, "");

    public RequestForm Classify(string text)
    {
        if (HowTo.IsMatch(text))
        {
            return RequestForm.HowTo;
        }

        var word = GetFirstWord(text);
        if (QuestionWords.Contains(word))
        {
            return RequestForm.Question;
        }

        return _commandWords.Contains(word) ? RequestForm.Command : RequestForm.Unknown;
    }

    private static string GetFirstWord(string text) =>
        Terms.SplitWords(Courtesy.Replace(text, "")).FirstOrDefault() ?? "";

    [GeneratedRegex(
        @"^\W*((please|(can|could|would|will) (you|u)|just|now|hey|ok|jarvis|i (want|need) to|let'?s)[ ,]+)+",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Courtesy { get; }

    [GeneratedRegex(
        @"\b(how (do|can|would|should) (i|we|you|one)|how to|where (do|can) (i|we)|(is there a|best|right) way to)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex HowTo { get; }
}

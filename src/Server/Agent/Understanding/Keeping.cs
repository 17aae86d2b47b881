using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>What is to be remembered, recalled or forgotten, in the very words in which it was said.</summary>
internal static partial class Keeping
{
    private const int LongestQuery = 500;

    /// <summary>What recall takes for all of it.</summary>
    private const string Everything = "everything";

    /// <summary>Null when it is about something else.</summary>
    public static Understood? Of(Said said, Context context)
    {
        if (
            !said.Has(
                "remember",
                "remembered",
                "forget",
                "forgotten",
                "note",
                "mind",
                "memorise",
                "memorize",
                "told",
                "tell",
                "know"
            )
        )
        {
            return null;
        }

        var text = said.Text.Trim();
        if (!said.Asks && Remember().Match(text) is { Success: true } fact)
        {
            return Deed(
                "remember",
                new() { ["text"] = Sentence(fact.Groups["text"].Value) },
                Understanding.Deed.Remember
            );
        }

        if (Recall().Match(text) is { Success: true } asked)
        {
            return Search(asked.Groups["text"].Value);
        }

        if (Forget().Match(text) is not { Success: true } forgotten)
        {
            return null;
        }

        if (
            forgotten.Groups["id"] is { Success: true } id
            && long.TryParse(id.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        )
        {
            return ById(number);
        }

        if (forgotten.Groups["text"] is { Success: true } about)
        {
            return Search(about.Value) with
            {
                Guess = "Name the one that I shall forget by its number, as in “forget 12”.",
            };
        }

        // "Forget it" lets go of what was offered, and is no word about memory then.
        return context.Proposal is not null ? null
            : context.Memory is { } last ? ById(last)
            : new Understood.Missing(
                "What shall I forget? Ask what I remember about something, and name it by its number."
            );
    }

    /// <summary>The one memory that an answer was about.</summary>
    public static long? SpokenOf(IReadOnlyList<ToolAnswer> answers) =>
        answers switch
        {
            [{ Tool: "remember", Status: ToolStatus.Completed, Result: { } made }] => (long?)made.Number("id"),
            [{ Tool: "recall", Status: ToolStatus.Completed, Result: { } found }] when found.Rows() is [var only] =>
                (long?)only.Number("id"),
            _ => null,
        };

    private static Understood.Calls ById(long id) => Deed("forget", new() { ["id"] = id }, Understanding.Deed.Forget);

    private static Understood.Calls Deed(string tool, JsonObject arguments, Deed deed) =>
        new([new(tool, arguments)], Topic.Deed, true) { Deed = deed };

    private static Understood.Calls Search(string about)
    {
        var query = about.Trim(' ', '?', '!', '.', ',', '"', '“', '”');
        if (query.Length is 0 || Oneself().IsMatch(query))
        {
            query = Everything;
        }

        return new(
            [new("recall", new() { ["query"] = query[..Math.Min(query.Length, LongestQuery)] })],
            Topic.Memories,
            true
        );
    }

    private static string Sentence(string text) => Told.Capital(text.Trim().TrimEnd('.', '!', ' '));

    private const string Before =
        @"^\W*(?:(?:hey|hi|ok|okay|oh|and|also|please|kindly|jarvis|can you|could you|would you|will you|i want you to|i'd like you to|i would like you to|you should|you must|always)\b[\s,:]*)*";

    // "Remember to …" is a reminder, and "remember the crash?" a question.
    [GeneratedRegex(
        $@"{Before}(?:remember|note|take note|make a note|keep in mind|bear in mind|(?:don['’]?t|do not|never) forget|memori[sz]e)(?:(?:\s+(?:that|this)\b(?!\s*[.!]?$)|\s*:)[\s:,]*|,?\s+(?=(?:i|i['’]m|my|we|our)\s))(?<text>.{{3,}})$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex Remember();

    [GeneratedRegex(
        $@"{Before}(?:(?:what (?:do|can|did) you (?:still )?remember|do you (?:still )?remember|what have you remembered|what did i (?:tell|say to) you|what have i told you|tell me what you remember|show me what you remember)\b(?:\s+(?:about|of|on|regarding|that|when)\b)?(?<text>.*)|what do you know about (?<text>me|myself|us))\W*$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex Recall();

    [GeneratedRegex(
        $@"{Before}forget\s+(?:(?:memory|number|fact|no\.?|#)?\s*#?(?<id>\d{{1,18}})|(?:that|it|this)(?:\s+(?:again|please|one))?|(?:that|about|everything about|what (?:i|you) (?:said|told you|know|remember)(?: about)?)\s+(?<text>.{{2,}}?))\W*$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex Forget();

    [GeneratedRegex(
        @"^(?:me|myself|us|everything|anything|all|so far|of me|about me)$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Oneself();
}

using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Parses requests to remember, recall or forget something. The user's wording is kept as typed.</summary>
internal static partial class MemoryIntentParser
{
    private const int MaxQueryLength = 500;

    /// <summary>The query for which the recall tool returns all memories.</summary>
    private const string AllMemoriesQuery = "everything";

    /// <summary>Returns null if the message is about something else.</summary>
    public static Intent? Parse(TokenizedText input, DialogueContext context)
    {
        var text = input.Text.Trim();
        if (!input.HasQuestionMark && RememberPattern().Match(text) is { Success: true } fact)
        {
            return CreateAction(
                "remember",
                new() { ["text"] = NormalizeSentence(fact.Groups["text"].Value) },
                ActionKind.Remember
            );
        }

        if (RecallPattern().Match(text) is { Success: true } recallMatch)
        {
            return CreateRecall(recallMatch.Groups["text"].Value);
        }

        if (ForgetPattern().Match(text) is not { Success: true } forgetMatch)
        {
            return null;
        }

        if (
            forgetMatch.Groups["id"] is { Success: true } id
            && long.TryParse(id.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        )
        {
            return CreateForget(number);
        }

        if (forgetMatch.Groups["text"] is { Success: true } subject)
        {
            return CreateRecall(subject.Value) with
            {
                Preamble = "To delete a memory, give its number, for example “forget 12”.",
            };
        }

        // After an offer, "forget it" declines the offer and does not refer to a memory.
        if (context.Proposal is not null)
        {
            return null;
        }

        if (context.LastMemoryId is { } lastId)
        {
            return CreateForget(lastId);
        }

        return new Intent.DirectReply(
            "Which memory should I delete? Ask what I remember about a subject, then give the memory's number."
        );
    }

    /// <summary>Returns the ID of the memory if the tool results refer to exactly one.</summary>
    public static long? GetMemoryId(IReadOnlyList<ToolAnswer> answers) =>
        answers switch
        {
            [{ Tool: "remember", Status: ToolStatus.Completed, Result: { } created }] => (long?)
                created.ReadNumber("id"),
            [{ Tool: "recall", Status: ToolStatus.Completed, Result: { } results }]
                when results.ReadRows() is [var only] => (long?)only.ReadNumber("id"),
            _ => null,
        };

    private static Intent.ToolCalls CreateForget(long id) =>
        CreateAction("forget", new() { ["id"] = id }, ActionKind.Forget);

    private static Intent.ToolCalls CreateAction(string tool, JsonObject arguments, ActionKind action) =>
        new([new(tool, arguments)], true) { Action = action };

    private static Intent.ToolCalls CreateRecall(string subject)
    {
        var query = subject.Trim(' ', '?', '!', '.', ',', '"', '“', '”');
        if (query.Length is 0 || AllMemoriesPattern().IsMatch(query))
        {
            query = AllMemoriesQuery;
        }

        return new([new("recall", new() { ["query"] = query[..Math.Min(query.Length, MaxQueryLength)] })], true);
    }

    private static string NormalizeSentence(string text) =>
        DisplayFormat.Capitalize(text.Trim().TrimEnd('.', '!', ' '));

    private const string PrefixPattern =
        @"^\W*(?:(?:hey|hi|ok|okay|oh|and|also|please|kindly|jarvis|can you|could you|would you|will you"
        + @"|i want you to|i'd like you to|i would like you to|you should|you must|always)\b[\s,:]*)*";

    // "Remember to …" is a reminder, and "remember the crash?" a question.
    [GeneratedRegex(
        $@"{PrefixPattern}(?:remember|note|take note|make a note|keep in mind|bear in mind|(?:don['’]?t|do not|never) forget|memori[sz]e)"
            + $@"(?:(?:\s+(?:that|this)\b(?!\s*[.!]?$)|\s*:)[\s:,]*|,?\s+(?=(?:i|i['’]m|my|we|our)\s))(?<text>.{{3,}})$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex RememberPattern();

    [GeneratedRegex(
        $@"{PrefixPattern}(?:(?:what (?:do|can|did) you (?:still )?remember|do you (?:still )?remember|what have you remembered"
            + @"|what did i (?:tell|say to) you|what have i told you|tell me what you remember|show me what you remember)\b"
            + @"(?:\s+(?:about|of|on|regarding|that|when)\b)?(?<text>.*)|what do you know about (?<text>me|myself|us))\W*$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex RecallPattern();

    [GeneratedRegex(
        $@"{PrefixPattern}forget\s+(?:(?:memory|number|fact|no\.?|#)?\s*#?(?<id>\d{{1,18}})|(?:that|it|this)(?:\s+(?:again|please|one))?"
            + $@"|(?:that|about|everything about|what (?:i|you) (?:said|told you|know|remember)(?: about)?)\s+(?<text>.{{2,}}?))\W*$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex ForgetPattern();

    [GeneratedRegex(
        @"^(?:me|myself|us|everything|anything|all|so far|of me|about me)$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex AllMemoriesPattern();
}

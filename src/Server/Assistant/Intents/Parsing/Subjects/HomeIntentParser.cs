using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Assistant.Intents.Parsing.Subjects;

/// <summary>Parses commands for thermostats and door locks.</summary>
internal static partial class HomeIntentParser
{
    private static readonly string[] HypotheticalHomePhrases = WordLists.Get("hypothetical-home-phrases");
    private static readonly FrozenSet<string> WordsBeforeLockNoun = WordLists.GetSet("words-before-lock-noun");

    private static readonly string[] DoorWords = ["door", "doors", "gate", "garage", "lock", "locks"];
    private static readonly string[] HeatingWords = ["thermostat", "thermostats", "heating", "heater", "radiator"];

    // Words that can appear next to a device name but are not part of it.
    private static readonly string[] NonNameWords = WordLists.Get("non-device-name-words");

    /// <summary>Returns null if the message is about something else.</summary>
    public static Intent? Parse(TokenizedText input)
    {
        if (input.IsTooLong)
        {
            return null;
        }

        // Guests can be locked too. A message is about a guest if it names no door, or if it asks to remove a lock.
        if (
            input.HasAny(DoorWords)
            && !input.HasAny("remove", "clear", "release")
            && input.HasAny("unlock", "unlocked", "lock", "locked", "locks", "open", "closed")
        )
        {
            return ParseDoor(input);
        }

        var mentionsHeating = input.HasAny(HeatingWords);
        if (
            mentionsHeating
            || input.HasAny("temperature")
                && ParseTemperature(input) is not null
                && input.HasAny("set", "change", "raise", "lower", "turn")
        )
        {
            return ParseThermostat(input);
        }

        return null;
    }

    private static Intent? ParseDoor(TokenizedText input)
    {
        if (input.StartsWithAny("open", "close", "shut"))
        {
            return null;
        }

        var verb = ParseLockVerb(input);
        var sentenceType = verb is null ? SentenceType.Question : Classify(input, verb);
        if (verb is null || (sentenceType is SentenceType.Question && !IsHypothetical(input)))
        {
            return null;
        }

        var name = ExtractDeviceName(input);
        if (name.Length == 0)
        {
            name = "door";
        }

        return CreateAction(
            verb is "unlock" ? "unlock_door" : "lock_door",
            new() { ["door"] = name },
            verb is "unlock" ? ActionKind.Unlock : ActionKind.Change,
            sentenceType
        );
    }

    private static string? ParseLockVerb(TokenizedText input)
    {
        if (input.HasAny("status", "state"))
        {
            return null;
        }

        if (input.HasAny("unlock"))
        {
            return "unlock";
        }

        if (input.Words.Select((w, i) => (w, i)).Any(p => p.w is "lock" && !IsNoun(input.Words, p.i)))
        {
            return "lock";
        }

        return null;
    }

    private static Intent? ParseThermostat(TokenizedText input)
    {
        var degrees = ParseTemperature(input);
        var off = input.HasAny("off");
        var sentenceType =
            degrees is null
            && !off
            && !input.HasPhrase(
                "heating on",
                "thermostat on",
                "heater on",
                "on the heating",
                "on the heater",
                "on the thermostat"
            )
                ? SentenceType.Question
                : Classify(input, "set");
        if (sentenceType is SentenceType.Question && !IsHypothetical(input))
        {
            return null;
        }

        var name = ExtractDeviceName(input);
        var arguments = new JsonObject { ["thermostat"] = name.Length == 0 ? "thermostat" : name };
        if (degrees is { } temperature)
        {
            arguments["temperature"] = temperature;
        }
        else
        {
            arguments["mode"] = off ? "off" : "heat";
        }

        return CreateAction("set_thermostat", arguments, ActionKind.Change, sentenceType);
    }

    private static Intent CreateAction(string tool, JsonObject arguments, ActionKind action, SentenceType sentenceType)
    {
        var calls = new Intent.ToolCalls([new(tool, arguments)], sentenceType is SentenceType.Request)
        {
            Action = action,
        };
        return sentenceType is SentenceType.Question ? new Intent.Hypothetical(calls) : calls;
    }

    // Substitutes a known action verb for the device verb, so that the sentence is classified like any other request.
    private static SentenceType Classify(TokenizedText input, string verb) =>
        SentenceTypeClassifier
            .Classify(input.WithWords([.. input.Words.Select((w, i) => NormalizeWord(input, verb, w, i))]))
            .Type;

    private static string NormalizeWord(TokenizedText input, string verb, string word, int index)
    {
        if (
            word == verb && !IsNoun(input.Words, index)
            || verb is "set" && word is "turn" or "switch" or "put" or "raise" or "lower"
        )
        {
            return "set";
        }

        return DoorWords.Contains(word) || HeatingWords.Contains(word) ? TokenizedText.NamePlaceholder : word;
    }

    internal static bool IsHypothetical(TokenizedText input) => input.HasPhrase(HypotheticalHomePhrases);

    // "Lock" is a noun in "the lock of the garage" and "a lock".
    private static bool IsNoun(IReadOnlyList<string> words, int index) =>
        index > 0 && WordsBeforeLockNoun.Contains(words[index - 1]);

    private static string ExtractDeviceName(TokenizedText input) =>
        string.Join(
            ' ',
            input.Words.Where(
                (w, i) =>
                    w.Length > 0
                    && !char.IsAsciiDigit(w[0])
                    && (!NonNameWords.Contains(w) || w is "lock" && IsNoun(input.Words, i))
            )
        );

    private static double? ParseTemperature(TokenizedText input) =>
        NumberPattern().Match(input.Text) is { Success: true } number
        && double.TryParse(
            number.Value.Replace(',', '.'),
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var degrees
        )
            ? degrees
            : null;

    [GeneratedRegex(@"(?<![\w.,])\d{1,3}(?:[.,]\d)?(?![\d:])", RegexOptions.CultureInvariant)]
    private static partial Regex NumberPattern();
}

using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Parses commands for door locks, thermostats, lights, switches, covers and scenes.</summary>
internal static partial class HomeIntentParser
{
    private static readonly string[] DoorWords = ["door", "doors", "gate", "garage", "lock", "locks"];
    private static readonly string[] HeatingWords = ["thermostat", "thermostats", "heating", "heater", "radiator"];

    // Words that can appear next to a device name but are not part of it.
    private static readonly string[] NonNameWords = WordLists.Get("non-device-name-words");

    /// <summary>Returns null if the message is about something else.</summary>
    public static Intent? Parse(TokenizedText input, HomeEntityNames homeNames, IReadOnlyList<ClusterView> clusters)
    {
        if (input.IsTooLong)
        {
            return null;
        }

        if ((ParseDoor(input) ?? ParseThermostat(input)) is { } call)
        {
            return CreateAction(call, input, Classify(input));
        }

        if (HomeEntityNames.FindIn(input, homeNames.Entities, clusters) is not var (entity, position))
        {
            return AskForLight(input, homeNames);
        }

        var rest = input.MaskNames([position]);
        if (GetService(entity.Domain, rest) is not { } service)
        {
            return null;
        }

        // "Porch light off" is a command, just like "turn the porch light off".
        var isShortCommand = !input.HasQuestionMark && position.At == 0 && input.Words.Count == position.Length + 1;
        return CreateAction(
            new("call_home_service", new() { ["entity"] = entity.Name, ["service"] = service }),
            input,
            isShortCommand ? SentenceType.Request : Classify(rest)
        );
    }

    // Guests can be locked too. A message is about a guest if it names no door, or if it asks to remove a lock.
    private static ToolCallRequest? ParseDoor(TokenizedText input)
    {
        var verbs = FindVerbs(input)
            .Select(index => input.Words[index])
            .Where(verb => verb is "lock" or "unlock")
            .ToList();
        if (
            verbs.Count == 0
            || !input.HasAny(DoorWords)
            || input.HasAny("remove", "clear", "release", "status", "state")
        )
        {
            return null;
        }

        return new(
            verbs.Contains("unlock") ? "unlock_door" : "lock_door",
            new() { ["door"] = FindName(input) ?? "door" }
        );
    }

    private static ToolCallRequest? ParseThermostat(TokenizedText input)
    {
        var number = NumberPattern().Match(input.Text);
        if (!input.HasAny(HeatingWords) && !(number.Success && input.HasAny("temperature")))
        {
            return null;
        }

        var arguments = new JsonObject { ["thermostat"] = FindName(input) ?? "thermostat" };
        if (number.Success)
        {
            arguments["temperature"] = double.Parse(number.Value.Replace(',', '.'), CultureInfo.InvariantCulture);
        }
        else if (input.HasAny("off") || PhrasePatterns.Matches("set_thermostat:mode=heat", input.Words))
        {
            arguments["mode"] = input.HasAny("off") ? "off" : "heat";
        }

        return arguments.Count > 1 ? new("set_thermostat", arguments) : null;
    }

    private static string? GetService(string domain, TokenizedText input) =>
        domain switch
        {
            "lock" or "climate" or "sensor" or "binary_sensor" or "person" => null,
            "scene" => input.HasAny("on", "activate", "start", "begin", "run") ? "turn_on" : null,
            "cover" when input.HasAny("open", "raise") => "open_cover",
            "cover" => input.HasAny("close", "shut", "lower") ? "close_cover" : null,
            _ when input.HasAny("on") => "turn_on",
            _ => input.HasAny("off") ? "turn_off" : null,
        };

    private static Intent.DirectReply? AskForLight(TokenizedText input, HomeEntityNames homeNames)
    {
        var switchesLight = input.HasAny("light", "lights", "lamp", "lamps") && input.HasAny("on", "off");
        if (!switchesLight || Classify(input) is SentenceType.Question)
        {
            return null;
        }

        var lights = homeNames.Entities.Where(entity => entity.Domain is "light").Select(light => light.Name).ToList();
        var subject = lights.Count == 1 ? "light is" : "lights are";
        return new(
            lights.Count == 0
                ? "No lights are exposed to Jarvis. An administrator can expose them under Settings → Home."
                : $"Which light? The available {subject} {DisplayFormat.List(lights)}."
        );
    }

    private static Intent.ToolCalls? CreateAction(ToolCallRequest call, TokenizedText input, SentenceType sentenceType)
    {
        var action = new Intent.ToolCalls([call], sentenceType is SentenceType.Request)
        {
            Action = call.Tool is "unlock_door" ? ActionKind.Unlock : ActionKind.Change,
        };
        if (sentenceType is not SentenceType.Question)
        {
            return action;
        }

        return IntentParser.IsHypothetical(input) ? action.AsHypothetical() : null;
    }

    // Substitutes a known action verb for the device verb, so that the sentence is classified like any other request.
    private static SentenceType Classify(TokenizedText input)
    {
        var verbs = FindVerbs(input);
        var words = input
            .Words.Select((word, index) => verbs.Contains(index) ? "set" : word)
            .Select(word =>
                DoorWords.Contains(word) || HeatingWords.Contains(word) ? TokenizedText.NamePlaceholder : word
            );
        return SentenceTypeClassifier.Classify(input.WithWords([.. words])).Type;
    }

    private static HashSet<int> FindVerbs(TokenizedText input) => Lexicon.Default.MarkWords("home.verb", input.Words);

    private static string? FindName(TokenizedText input)
    {
        var verbs = FindVerbs(input);
        var words = input.Words.Where(
            (word, index) =>
                word is "lock" ? !verbs.Contains(index) : !NonNameWords.Contains(word) && !char.IsAsciiDigit(word[0])
        );
        return string.Join(' ', words) is { Length: > 0 } name ? name : null;
    }

    [GeneratedRegex(@"(?<![\w.,])[0-9]{1,3}(?:[.,][0-9])?(?![\d:])", RegexOptions.CultureInvariant)]
    private static partial Regex NumberPattern();
}

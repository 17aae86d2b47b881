using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Parsing.Subjects;

/// <summary>Parses commands for lights, switches, covers and scenes.</summary>
internal static class HomeDeviceIntentParser
{
    private static readonly string[] Verbs = WordLists.Get("device-verbs");
    private static readonly string[] SceneVerbs = [.. Verbs, "activate", "start", "begin", "run"];

    /// <summary>Returns null if the message is about something else.</summary>
    public static Intent? Parse(TokenizedText input, HomeEntityNames homeNames, IReadOnlyList<ClusterView> clusters)
    {
        if (input.IsTooLong)
        {
            return null;
        }

        if (HomeEntityNames.FindIn(input, homeNames.Entities, clusters) is { } match)
        {
            return ParseForEntity(input, match.Entity, match.Position);
        }

        if (!input.HasAny("light", "lights", "lamp", "lamps") || !input.HasAny("on", "off"))
        {
            return null;
        }

        var lights = homeNames.Entities.Where(t => t.Domain is "light").ToList();
        if (!input.HasAny(Verbs) || input.StartsWithAny("is", "are", "did"))
        {
            return null;
        }

        if (lights.Count == 0)
        {
            return new Intent.DirectReply(
                "No lights are exposed to Jarvis. An administrator can expose them under Settings → Home."
            );
        }

        var subject = lights.Count == 1 ? "light is" : "lights are";
        return new Intent.DirectReply(
            $"Which light? The available {subject} {DisplayFormat.List(lights.Select(l => l.Name))}."
        );
    }

    private static Intent? ParseForEntity(TokenizedText input, HomeEntityName entity, Mention mention)
    {
        if (entity.Domain is "lock")
        {
            return null;
        }

        var rest = input.MaskNames([mention]);
        var verbs = entity.Domain is "scene" ? SceneVerbs : Verbs;
        if (GetService(entity.Domain, rest) is { } service)
        {
            // "Porch light off" is a command, just like "turn the porch light off".
            var sentenceType = Classify(input, mention, rest, verbs);
            var action = new Intent.ToolCalls(
                [new("call_home_service", new() { ["entity"] = entity.Name, ["service"] = service })],
                sentenceType is SentenceType.Request
            )
            {
                Action = ActionKind.Change,
            };
            if (sentenceType is not SentenceType.Question)
            {
                return action;
            }

            if (HomeIntentParser.IsHypothetical(input))
            {
                return new Intent.Hypothetical(action);
            }
        }

        return null;
    }

    private static SentenceType Classify(TokenizedText input, Mention mention, TokenizedText rest, string[] verbs)
    {
        if (!input.HasQuestionMark && mention.At == 0 && input.Words.Count == mention.Length + 1)
        {
            return SentenceType.Request;
        }

        if (rest.HasAny(verbs))
        {
            return SentenceTypeClassifier
                .Classify(rest.WithWords([.. rest.Words.Select(w => verbs.Contains(w) ? "set" : w)]))
                .Type;
        }

        return SentenceType.Question;
    }

    private static string? GetService(string domain, TokenizedText input) =>
        domain switch
        {
            "climate" or "sensor" or "binary_sensor" or "person" => null,
            "scene" => input.HasAny("on", "activate", "start", "begin", "run") ? "turn_on" : null,
            "cover" when input.HasAny("open", "raise") => "open_cover",
            "cover" => input.HasAny("close", "shut", "lower") ? "close_cover" : null,
            _ when input.HasAny("on") => "turn_on",
            _ => input.HasAny("off") ? "turn_off" : null,
        };
}

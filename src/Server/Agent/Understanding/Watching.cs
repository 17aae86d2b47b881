using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>What is asked of the cameras: who is at the door, what happened in the garden, and what can be seen there.</summary>
internal static partial class Watching
{
    private const int Day = 1_440;
    private const int Hour = 60;
    private const int MostPictures = 6;

    private static readonly (string Label, string[] Words)[] Labels =
    [
        (
            "person",
            [
                "who",
                "anyone",
                "anybody",
                "someone",
                "somebody",
                "everyone",
                "everybody",
                "person",
                "persons",
                "people",
                "man",
                "woman",
                "visitor",
                "visitors",
                "burglar",
                "burglars",
            ]
        ),
        ("car", ["car", "cars", "vehicle", "vehicles"]),
        ("dog", ["dog", "dogs"]),
        ("cat", ["cat", "cats"]),
        ("bird", ["bird", "birds"]),
        ("package", ["package", "packages", "parcel", "parcels"]),
        ("bicycle", ["bicycle", "bicycles", "bike", "bikes"]),
        ("motorcycle", ["motorcycle", "motorcycles"]),
        ("truck", ["truck", "trucks", "lorry"]),
    ];

    /// <summary>Null when it is about something else.</summary>
    public static Understood? Of(Said said, HouseNames house, IReadOnlyList<ClusterView> clusters, DateTimeOffset now)
    {
        if (said.TooLong)
        {
            return null;
        }

        var spoken = said.Has("camera", "cameras", "cam", "cams", "webcam", "cctv");
        // A guest may be called garden, too; it is no camera.
        var place = HouseNames.In(said, house.Cameras, spoken ? [] : clusters)?.Thing.Id
            ?? (spoken ? Before(said) : null);
        var minutes = Spans.FromIn(said, now) is { } from
            ? Math.Clamp((int)Math.Ceiling((now - from).TotalMinutes), 1, Day)
            : (int?)null;
        var text = string.Join(' ', said.Words);
        if (AtDoor().IsMatch(text))
        {
            // Who rang has gone by the time that somebody asks.
            minutes ??= said.Has("was", "were", "been", "did", "rang", "knocked", "came") ? Hour : null;
            if (minutes is null or <= Hour)
            {
                return Read("whos_at_door", ("within_minutes", minutes));
            }

            return Seen(
                place
                    ?? (
                        house.Cameras.Where(c => c.Id.Contains("door", StringComparison.OrdinalIgnoreCase)).ToList()
                            is [var door]
                            ? door.Id
                            : null
                    ),
                "person",
                minutes
            );
        }

        if (
            said.HasPhrase(
                "unknown people",
                "unknown person",
                "unknown visitor",
                "unknown visitors",
                "unknown faces",
                "somebody unknown",
                "anybody unknown",
                "any strangers",
                "strangers at",
                "strangers around"
            )
        )
        {
            return Read("get_unknown_visitors");
        }

        if (
            (spoken || said.Has("face", "faces"))
            && said.Has(
                "know",
                "knows",
                "known",
                "recognise",
                "recognised",
                "recognises",
                "recognize",
                "recognized",
                "recognizes"
            )
        )
        {
            return Read("get_recognized_faces");
        }

        if (place is null && !spoken)
        {
            return null;
        }

        if (
            said.Begins("close", "hide", "stop", "end")
            && (spoken || said.Has("feed", "live", "stream", "picture", "pictures", "view", "video"))
        )
        {
            return place is null ? Which(house) : Read("close_live_feed", ("camera", place));
        }

        var label = Labels.FirstOrDefault(l => said.Has(l.Words)).Label;
        var still =
            said.Has("picture", "pictures", "photo", "photos", "snapshot", "image", "still")
            || spoken && said.Has("working", "online", "offline", "broken", "down");
        var shows = said.Begins(
            "show",
            "open",
            "display",
            "watch",
            "view",
            "live",
            "pull up",
            "bring up",
            "put",
            "give me",
            "let me see",
            "i want to see",
            "i would like to see",
            "can i see",
            "could i see",
            "can you show",
            "could you show",
            "would you show"
        );
        if (
            !still
            && (
                label is not null
                || minutes is not null
                || said.Has(
                    "happened",
                    "happening",
                    "happen",
                    "saw",
                    "seen",
                    "detected",
                    "detections",
                    "events",
                    "motion",
                    "movement",
                    "activity"
                )
                || !shows && said.Has("anything", "was", "were", "did", "going")
            )
        )
        {
            return Seen(place, label, minutes);
        }

        // What a picture shows only a model can tell; without one the picture itself is the answer.
        var asks =
            said.Has("see", "sees", "look", "looks", "describe", "visible") && !shows
            || spoken && said.Begins("what is", "what does");
        if (!still && !asks && !shows && !IsAlone(said, place))
        {
            return null;
        }

        if (place is null)
        {
            return said.Has("cameras", "cams") && house.Cameras.Count > 0
                ? new Understood.Calls(
                    [
                        .. house
                            .Cameras.Take(MostPictures)
                            .Select(c => new Wanted("get_camera_snapshot", new() { ["camera"] = c.Id })),
                    ],
                    Topic.Home,
                    true
                )
                : Which(house);
        }

        return Read(still || asks ? "get_camera_snapshot" : "show_live_feed", ("camera", place)) with
        {
            Exact = !asks,
        };
    }

    private static Understood.Missing Which(HouseNames house) =>
        house.Cameras.Count == 0
            ? new("There are no cameras that I know of; an administrator adds Frigate under Settings → Cameras.")
            : new(
                $"Which camera? There {(house.Cameras.Count == 1 ? "is" : "are")} {Told.List(house.Cameras.Select(c => c.Name))}."
            );

    private static Understood.Calls Seen(string? camera, string? label, int? minutes) =>
        Read("query_nvr_detections", ("camera", camera), ("label", label), ("within_minutes", minutes));

    private static Understood.Calls Read(string tool, params ReadOnlySpan<(string Name, JsonNode? Value)> with)
    {
        var arguments = new JsonObject();
        foreach (var (name, value) in with)
        {
            if (value is not null)
            {
                arguments[name] = value;
            }
        }

        return new([new(tool, arguments)], Topic.Home, true);
    }

    // "Front door camera", and nothing else.
    private static bool IsAlone(Said said, string? place) =>
        place is not null
        && said.Words.All(w =>
            w is "the" or "camera" or "cam" || place.Contains(w, StringComparison.OrdinalIgnoreCase)
        );

    // "The attic camera", which is none that is known: the tool tells which there are.
    private static string? Before(Said said)
    {
        var at = said.Words.ToList().FindIndex(w => w is "camera" or "cam" or "webcam");
        var name = said
            .Words.Take(Math.Max(0, at))
            .Reverse()
            .TakeWhile(w =>
                !Vocabulary.Common(w) && w is not ("show" or "open" or "close" or "see" or "watch" or "live")
            )
            .Reverse()
            .ToList();
        return name.Count == 0 ? null : string.Join(' ', name);
    }

    [GeneratedRegex(
        @"\b(?:who|anyone|anybody|someone|somebody|people|visitors?|there)(?: (?:is|was|were|has|have|been|there|just|standing|waiting|else|came|come|by|over|up|right|now))* (?:at|outside|by|before|to|in front of|on) (?:the |my |our )?(?:front |back |side |main )?(?:door|doorbell|doorstep|gate|entrance|porch)\b"
            + @"|\bwho (?:rang|knocked)\b|\b(?:did|has) (?:anyone|anybody|someone|somebody) (?:just )?(?:ring|rang|rung|knock|knocked)\b",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex AtDoor();
}

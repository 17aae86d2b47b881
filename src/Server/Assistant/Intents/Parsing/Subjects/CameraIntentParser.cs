using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Parsing.Subjects;

/// <summary>Parses requests about cameras: who is at the door, recent detections, snapshots and live feeds.</summary>
internal static partial class CameraIntentParser
{
    private const int MinutesPerDay = 1_440;
    private const int MinutesPerHour = 60;
    private const int MaxSnapshots = 6;

    private static readonly string[] UnknownVisitorPhrases = WordLists.Get("unknown-visitor-phrases");
    private static readonly string[] RecognitionWords = WordLists.Get("recognition-words");
    private static readonly string[] ViewPhrases = WordLists.Get("view-phrases");
    private static readonly string[] DetectionWords = WordLists.Get("detection-words");

    private static readonly (string Label, string[] Words)[] Labels =
    [
        ("person", WordLists.Get("person-words")),
        ("car", ["car", "cars", "vehicle", "vehicles"]),
        ("dog", ["dog", "dogs"]),
        ("cat", ["cat", "cats"]),
        ("bird", ["bird", "birds"]),
        ("package", ["package", "packages", "parcel", "parcels"]),
        ("bicycle", ["bicycle", "bicycles", "bike", "bikes"]),
        ("motorcycle", ["motorcycle", "motorcycles"]),
        ("truck", ["truck", "trucks", "lorry"]),
    ];

    /// <summary>Returns null if the message is about something else.</summary>
    public static Intent? Parse(
        TokenizedText input,
        HomeEntityNames homeNames,
        IReadOnlyList<ClusterView> clusters,
        DateTimeOffset now
    )
    {
        if (input.IsTooLong)
        {
            return null;
        }

        var mentionsCamera = input.HasAny("camera", "cameras", "cam", "cams", "webcam", "cctv");
        // A guest can also be named "garden". The guest wins unless the message mentions a camera.
        var camera = HomeEntityNames.FindIn(input, homeNames.Cameras, mentionsCamera ? [] : clusters)?.Entity.Id
            ?? (mentionsCamera ? FindUnknownCameraName(input) : null);
        var minutes = QuantityParser.ParsePeriodStart(input, now) is { } from
            ? Math.Clamp((int)Math.Ceiling((now - from).TotalMinutes), 1, MinutesPerDay)
            : (int?)null;
        var text = string.Join(' ', input.Words);
        if (AtDoorPattern().IsMatch(text))
        {
            // A question in the past tense looks further back, because the visitor has already left.
            minutes ??= input.HasAny("was", "were", "been", "did", "rang", "knocked", "came") ? MinutesPerHour : null;
            if (minutes is null or <= MinutesPerHour)
            {
                return CreateRead("whos_at_door", ("within_minutes", minutes));
            }

            return CreateDetectionQuery(
                camera
                    ?? (
                        homeNames.Cameras.Where(c => c.Id.Contains("door", StringComparison.OrdinalIgnoreCase)).ToList()
                            is [var door]
                            ? door.Id
                            : null
                    ),
                "person",
                minutes
            );
        }

        if (input.HasPhrase(UnknownVisitorPhrases))
        {
            return CreateRead("get_unknown_visitors");
        }

        if ((mentionsCamera || input.HasAny("face", "faces")) && input.HasAny(RecognitionWords))
        {
            return CreateRead("get_recognized_faces");
        }

        if (camera is null && !mentionsCamera)
        {
            return null;
        }

        if (
            input.StartsWithAny("close", "hide", "stop", "end")
            && (mentionsCamera || input.HasAny("feed", "live", "stream", "picture", "pictures", "view", "video"))
        )
        {
            return camera is null ? AskForCamera(homeNames) : CreateRead("close_live_feed", ("camera", camera));
        }

        var label = Labels.FirstOrDefault(l => input.HasAny(l.Words)).Label;
        var wantsSnapshot =
            input.HasAny("picture", "pictures", "photo", "photos", "snapshot", "image", "still")
            || mentionsCamera && input.HasAny("working", "online", "offline", "broken", "down");
        var wantsToView = input.StartsWithAny(ViewPhrases);
        if (
            !wantsSnapshot
            && (
                label is not null
                || minutes is not null
                || input.HasAny(DetectionWords)
                || !wantsToView && input.HasAny("anything", "was", "were", "did", "going")
            )
        )
        {
            return CreateDetectionQuery(camera, label, minutes);
        }

        // Only a model can describe an image. Without a model, the snapshot itself is the answer.
        var wantsDescription =
            input.HasAny("see", "sees", "look", "looks", "describe", "visible") && !wantsToView
            || mentionsCamera && input.StartsWithAny("what is", "what does");
        if (!wantsSnapshot && !wantsDescription && !wantsToView && !IsOnlyCameraName(input, camera))
        {
            return null;
        }

        if (camera is null)
        {
            return input.HasAny("cameras", "cams") && homeNames.Cameras.Count > 0
                ? new Intent.ToolCalls(
                    [
                        .. homeNames
                            .Cameras.Take(MaxSnapshots)
                            .Select(c => new ToolCallRequest("get_camera_snapshot", new() { ["camera"] = c.Id })),
                    ],
                    Topic.Home,
                    true
                )
                : AskForCamera(homeNames);
        }

        return CreateRead(
            wantsSnapshot || wantsDescription ? "get_camera_snapshot" : "show_live_feed",
            ("camera", camera)
        ) with
        {
            IsExact = !wantsDescription,
        };
    }

    private static Intent.DirectReply AskForCamera(HomeEntityNames homeNames)
    {
        var names = DisplayFormat.List(homeNames.Cameras.Select(c => c.Name));
        return homeNames.Cameras.Count switch
        {
            0 => new("No cameras are configured. An administrator can add Frigate under Settings → Cameras."),
            1 => new($"Which camera? The available camera is {names}."),
            _ => new($"Which camera? The available cameras are {names}."),
        };
    }

    private static Intent.ToolCalls CreateDetectionQuery(string? camera, string? label, int? minutes) =>
        CreateRead("query_nvr_detections", ("camera", camera), ("label", label), ("within_minutes", minutes));

    private static Intent.ToolCalls CreateRead(string tool, params ReadOnlySpan<(string Name, JsonNode? Value)> values)
    {
        var arguments = new JsonObject();
        foreach (var (name, value) in values)
        {
            if (value is not null)
            {
                arguments[name] = value;
            }
        }

        return new([new(tool, arguments)], Topic.Home, true);
    }

    // The message is only a camera name, such as "front door camera".
    private static bool IsOnlyCameraName(TokenizedText input, string? camera) =>
        camera is not null
        && input.Words.All(w =>
            w is "the" or "camera" or "cam" || camera.Contains(w, StringComparison.OrdinalIgnoreCase)
        );

    // Extracts an unknown name such as "the attic camera". The tool's error then lists the available cameras.
    private static string? FindUnknownCameraName(TokenizedText input)
    {
        var index = input.Words.ToList().FindIndex(w => w is "camera" or "cam" or "webcam");
        var name = input
            .Words.Take(Math.Max(0, index))
            .Reverse()
            .TakeWhile(w =>
                !Vocabulary.IsStopWord(w) && w is not ("show" or "open" or "close" or "see" or "watch" or "live")
            )
            .Reverse()
            .ToList();
        return name.Count == 0 ? null : string.Join(' ', name);
    }

    [GeneratedRegex(
        @"\b(?:who|anyone|anybody|someone|somebody|people|visitors?|there)"
            + @"(?: (?:is|was|were|has|have|been|there|just|standing|waiting|else|came|come|by|over|up|right|now))* "
            + @"(?:at|outside|by|before|to|in front of|on) (?:the |my |our )?(?:front |back |side |main )?"
            + @"(?:door|doorbell|doorstep|gate|entrance|porch)\b"
            + @"|\bwho (?:rang|knocked)\b|\b(?:did|has) (?:anyone|anybody|someone|somebody) (?:just )?(?:ring|rang|rung|knock|knocked)\b",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex AtDoorPattern();
}

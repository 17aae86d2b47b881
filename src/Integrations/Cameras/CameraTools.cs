using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Integrations.Cameras;

/// <summary>Tools for camera snapshots, detections and live feeds.</summary>
[RequiresIntegration(Integration.Cameras)]
internal sealed class CameraTools(
    CameraQueryService queryService,
    CameraMediaEndpoints media,
    CameraImageStore images,
    Documents<CameraRules> cameraRules,
    TimeProvider clock
)
{
    private const int MaxPeople = 20;
    internal const string CameraDescription =
        "camera name or title, e.g. front_door; an unknown name returns the valid ones";

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "Shows the user a current snapshot from a camera. If you do not receive the image, "
                + "analyze_camera_snapshot describes it."
        )
    ]
    [Examples(
        "picture from the front door cam",
        "take a photo of the driveway",
        "current image of the backyard",
        "grab a still from the garage camera",
        "take a picture of the {camera}",
        "photo from the {camera} camera",
        "what is on the {camera} camera",
        "what can you see at the {camera}",
        "is the {camera} camera working",
        "show the cameras"
    )]
    [Headline("Here is the current view from the {title} camera.")]
    public async Task<CameraSnapshotResult> GetCameraSnapshotAsync(
        [Length(1, 64), Description(CameraDescription)] string camera,
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        var cameraInfo = await QueryNvrAsync(() => Task.FromResult(queryService.Find(camera)));
        // Fetch the image first, so that the result never claims to show a snapshot that cannot be loaded.
        var image = await QueryNvrAsync(() => media.GetLatestImageAsync(cameraInfo.Name, cancellationToken));
        return new(
            cameraInfo.Name,
            cameraInfo.Title,
            clock.GetUtcNow(),
            image.Length,
            await images.SaveAsync(run.AuditId, image, cancellationToken)
        );
    }

    [
        Tool(Tier.Green),
        Description("Camera detections, newest first: people, cars, animals, with names for recognized faces.")
    ]
    [Examples(
        "what did the cameras detect",
        "any motion in the last hour",
        "was there a car in the driveway",
        "did the cat show up on camera",
        "recent Frigate events",
        "were people seen in the garden today",
        "any cars in the {camera} in the last {number} hours",
        "anything going on in the {camera}",
        "who was at the {camera} today",
        "was anyone in the {camera} last night",
        "did the {camera} camera see a cat today",
        "what happened in the {camera} tonight",
        "what did the cameras see in the past hour",
        "any motion at the {camera}",
        "was a parcel delivered",
        "did the cameras see anything last night",
        "did the mail carrier come by"
    )]
    [Title("Camera detections")]
    [Headline(
        "{items#detection}[ on the {@camera} camera].",
        "No detections[ on the {@camera} camera] in the last {@within_minutes#minute??hour}."
    )]
    [ShowTable("items", "Seen: [{name}][{?!name}{label}] | camera | at | Notes: {?!endedAt}still there")]
    public async Task<Rows<CameraDetection>> QueryNvrDetectionsAsync(
        [Length(1, 64), Description(CameraDescription)] string? camera = null,
        [
            Length(1, 40),
            Description("e.g. person, car, dog, cat, package"),
            ExampleValues("person", "car", "dog", "cat", "package")
        ]
            string? label = null,
        [Range(1, 1_440)] int withinMinutes = 60,
        [Range(1, 50)] int limit = 20,
        CancellationToken cancellationToken = default
    ) =>
        await GetDetectionsAsync(
            new()
            {
                Camera = camera is null
                    ? null
                    : (await QueryNvrAsync(() => Task.FromResult(queryService.Find(camera)))).Name,
                Label = label,
                After = MinutesAgo(withinMinutes),
                Limit = limit,
            },
            cancellationToken
        );

    [
        Tool(Tier.Green),
        Description(
            "Who is or recently was at the door: people seen by entrance cameras, with names for recognized faces."
        )
    ]
    [Examples(
        "who is at the door",
        "who rang the doorbell",
        "is someone at the front door",
        "did anybody just knock",
        "is there a visitor at the entrance",
        "who is at the {camera}",
        "who was at the door in the last {number} minutes",
        "is anyone at the gate",
        "did anyone knock",
        "who is ringing"
    )]
    [Title("Visitors at the door")]
    [Headline(
        "{items#detection} at the door.",
        "Nobody was seen at the door in the last {@within_minutes#minute??10 minutes}."
    )]
    [ShowTable("items", "Seen: [{name}][{?!name}{label}] | camera | at | Notes: {?!endedAt}still there")]
    public async Task<Rows<CameraDetection>> WhosAtDoorAsync(
        [Range(1, 60)] int withinMinutes = 10,
        CancellationToken cancellationToken = default
    )
    {
        var rules = await cameraRules.GetAsync(cancellationToken);
        var people = await GetDetectionsAsync(
            new()
            {
                Label = "person",
                After = MinutesAgo(withinMinutes),
                Limit = 50,
            },
            cancellationToken
        );
        return people with { Items = [.. people.Items.Where(p => rules.IsEntrance(p.Camera)).Take(MaxPeople)] };
    }

    [Tool(Tier.Green), Description("The people the cameras can recognize, and where and when each was last seen.")]
    [Examples(
        "which faces do the cameras know",
        "who can Frigate recognize",
        "when was {name} last seen on camera",
        "list the known people",
        "show the face library",
        "which faces do you know"
    )]
    [Headline("The cameras recognize {items#face}.", "The cameras have no known faces.")]
    [ShowTable("items", "name | Last seen: lastAt | Camera: lastCamera:camera")]
    public async Task<Rows<KnownFace>> GetRecognizedFacesAsync(CancellationToken cancellationToken = default)
    {
        await RequireFaceRecognitionAsync(cancellationToken);
        return new(
            [
                .. (await QueryNvrAsync(() => queryService.GetKnownFacesAsync(cancellationToken))).Select(
                    k => new KnownFace(k.Name, k.Last?.Camera, k.Last?.Start)
                ),
            ],
            0,
            []
        );
    }

    [Tool(Tier.Green), Description("The latest unrecognized people seen by any camera.")]
    [Examples(
        "any strangers on the cameras",
        "show unknown visitors",
        "did someone unfamiliar come by",
        "unrecognized faces today",
        "has anyone suspicious been around the house",
        "were there any strangers around"
    )]
    [Headline("{items#detection} of unknown visitors.", "No unknown visitors were seen recently.")]
    [ShowTable("items", "Seen: label | camera | at | Notes: {?!endedAt}still there")]
    public async Task<Rows<CameraDetection>> GetUnknownVisitorsAsync(CancellationToken cancellationToken = default)
    {
        await RequireFaceRecognitionAsync(cancellationToken);
        var people = await GetDetectionsAsync(new() { Label = "person", Limit = 100 }, cancellationToken);
        return people with { Items = [.. people.Items.Where(p => p.Name is null).Take(MaxPeople)] };
    }

    [
        Tool(Tier.Green, Outside = false),
        Description("Shows the user a camera's live feed in this conversation, until close_live_feed.")
    ]
    [Examples(
        "stream the front door cam",
        "let me watch the driveway live",
        "open the camera video",
        "live view of the garden",
        "show the live feed of the {camera} camera",
        "show me the {camera}",
        "show the {camera} camera",
        "{camera} camera",
        "let me see the {camera}",
        "show me the {name} camera"
    )]
    [Headline("Here is the live feed from the {title} camera.")]
    public async Task<LiveFeed> ShowLiveFeedAsync([Length(1, 64), Description(CameraDescription)] string camera)
    {
        var cameraInfo = await QueryNvrAsync(() => Task.FromResult(queryService.Find(camera)));
        return cameraInfo.Online is false
            ? throw new ReadFailedException($"{cameraInfo.Title} is not sending video.")
            : new(cameraInfo.Name, cameraInfo.Title, true, DashboardLinks.Camera(cameraInfo.Name));
    }

    [Tool(Tier.Green, Outside = false), Description("Closes a camera's live feed in this conversation.")]
    [Examples(
        "close the live feed",
        "stop the camera stream",
        "I'm done watching the cam",
        "hide the {camera} camera video",
        "close the {camera} camera",
        "close the live view of the {camera}"
    )]
    [Headline("Closed the live feed from the {title} camera.")]
    public async Task<LiveFeed> CloseLiveFeedAsync([Length(1, 64), Description(CameraDescription)] string camera)
    {
        var cameraInfo = await QueryNvrAsync(() => Task.FromResult(queryService.Find(camera)));
        return new(cameraInfo.Name, cameraInfo.Title, false, DashboardLinks.Camera(cameraInfo.Name));
    }

    /// <summary>Without face recognition, every resident would be reported as unknown.</summary>
    private async Task RequireFaceRecognitionAsync(CancellationToken cancellationToken)
    {
        if (!(await cameraRules.GetAsync(cancellationToken)).Faces)
        {
            throw new ReadFailedException(
                "Cannot tell known from unknown people: face recognition is turned off under Settings → "
                    + "Cameras. query_nvr_detections lists people without names."
            );
        }
    }

    private DateTimeOffset MinutesAgo(int minutes) => clock.GetUtcNow().AddMinutes(-minutes);

    private async Task<Rows<CameraDetection>> GetDetectionsAsync(
        DetectionQuery query,
        CancellationToken cancellationToken
    ) =>
        new(
            [
                .. (await QueryNvrAsync(() => queryService.GetDetectionsAsync(query, cancellationToken))).Select(
                    s => new CameraDetection(s.Start, s.End, s.Camera, s.Label, s.Name, s.Zones)
                ),
            ],
            0,
            []
        );

    internal static async Task<T> QueryNvrAsync<T>(Func<Task<T>> query)
    {
        try
        {
            return await query();
        }
        catch (NvrException e)
        {
            throw new ReadFailedException(e.Message);
        }
    }
}

/// <summary>A saved snapshot. <c>imageUrl</c> is its URL on this server.</summary>
public sealed record CameraSnapshotResult(
    string Camera,
    string Title,
    DateTimeOffset At,
    [Unit(UnitKind.Bytes)] int Bytes,
    string ImageUrl
);

/// <summary>
/// An object that a camera tracked. It is still in view while <c>EndedAt</c> is null. <c>Name</c> is a recognized face,
/// or text read from the object.
/// </summary>
public sealed record CameraDetection(
    DateTimeOffset At,
    DateTimeOffset? EndedAt,
    string Camera,
    string Label,
    string? Name,
    IReadOnlyList<string> Zones
);

public sealed record KnownFace(string Name, string? LastCamera, DateTimeOffset? LastAt);

public sealed record LiveFeed(string Camera, string Title, bool Shown, string Page);

using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Agent;
using Jarvis.Server.SmartHome;

namespace Jarvis.Server.Tools;

/// <summary>What the cameras of the house see and saw.</summary>
internal sealed class CameraTools(
    Cameras cameras,
    CameraMedia media,
    KeptPictures pictures,
    CameraStore store,
    PictureReader reader,
    TimeProvider clock
)
{
    private const int MostPeople = 20;
    private const string CameraWords =
        "a camera by its name or title, as front_door; a wrong name is answered with those that there are";

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "The picture that a camera sees now, shown to the person in the conversation. You may not see it yourself: analyze_camera_snapshot tells what is in it."
        )
    ]
    public async Task<CameraPicture> GetCameraSnapshotAsync(
        [Length(1, 64), Description(CameraWords)] string camera,
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        var found = await AskAsync(() => Task.FromResult(cameras.Find(camera)));
        // Whoever is told that it is shown must be able to see it.
        var picture = await AskAsync(() => media.NowAsync(found.Name, cancellationToken));
        return new(
            found.Name,
            found.Title,
            clock.GetUtcNow(),
            picture.Length,
            await pictures.KeepAsync(run.AuditId, picture, cancellationToken)
        );
    }

    [
        Tool(Tier.Green, Outside = true),
        Description(
            "What the cameras detected, the newest first: people, cars, animals, with names where a face was recognised."
        )
    ]
    public async Task<Rows<CameraDetection>> QueryNvrDetectionsAsync(
        [Length(1, 64), Description(CameraWords)] string? camera = null,
        [Length(1, 40), Description("as person, car, dog, cat, package")] string? label = null,
        [Range(1, 1_440)] int withinMinutes = 60,
        [Range(1, 50)] int limit = 20,
        CancellationToken cancellationToken = default
    ) =>
        await SeenAsync(
            new()
            {
                Camera = camera is null ? null : (await AskAsync(() => Task.FromResult(cameras.Find(camera)))).Name,
                Label = label,
                After = Since(withinMinutes),
                Limit = limit,
            },
            cancellationToken
        );

    [
        Tool(Tier.Green, Outside = true),
        Description(
            "Who is or was at the door lately: people at the cameras of entrances, by name where their face was recognised."
        )
    ]
    public async Task<Rows<CameraDetection>> WhosAtDoorAsync(
        [Range(1, 60)] int withinMinutes = 10,
        CancellationToken cancellationToken = default
    )
    {
        var rules = await store.RulesAsync(cancellationToken);
        var people = await SeenAsync(
            new()
            {
                Label = "person",
                After = Since(withinMinutes),
                Limit = 50,
            },
            cancellationToken
        );
        return people with { Items = [.. people.Items.Where(p => rules.IsEntrance(p.Camera)).Take(MostPeople)] };
    }

    [
        Tool(Tier.Green, Outside = true),
        Description("Whom the cameras can recognise, and where and when each was seen last.")
    ]
    public async Task<Rows<KnownFace>> GetRecognizedFacesAsync(CancellationToken cancellationToken = default)
    {
        await NeedNamesAsync(cancellationToken);
        return new(
            [
                .. (await AskAsync(() => cameras.KnownAsync(cancellationToken))).Select(k => new KnownFace(
                    k.Name,
                    k.Last?.Camera,
                    k.Last?.Start
                )),
            ],
            0,
            []
        );
    }

    [Tool(Tier.Green, Outside = true), Description("The last people at any camera whom nobody recognised.")]
    public async Task<Rows<CameraDetection>> GetUnknownVisitorsAsync(CancellationToken cancellationToken = default)
    {
        await NeedNamesAsync(cancellationToken);
        var people = await SeenAsync(new() { Label = "person", Limit = 100 }, cancellationToken);
        return people with { Items = [.. people.Items.Where(p => p.Name is null).Take(MostPeople)] };
    }

    [Tool(Tier.Yellow, Outside = true, TimeoutSeconds = 200, Plan = nameof(PlanAnalyzeCameraSnapshot)), ClusterWide]
    [Description(
        "Has a model look at what a camera sees now, and answer a question about it. Models outside of the own network see only cameras that an administrator has allowed."
    )]
    public async Task<CameraReading> AnalyzeCameraSnapshotAsync(
        [Length(1, 64), Description(CameraWords)] string camera,
        ToolRun run,
        [Length(1, 300)] string question = "What can be seen?",
        CancellationToken cancellationToken = default
    )
    {
        var found = await AskAsync(() => Task.FromResult(cameras.Find(camera)));
        var picture = await AskAsync(() => media.NowAsync(found.Name, cancellationToken));
        var (at, rules) = (clock.GetUtcNow(), await store.RulesAsync(cancellationToken));
        try
        {
            var read = await reader.ReadAsync(
                picture,
                question,
                rules.Model,
                rules.Cloud.Contains(found.Name),
                cancellationToken
            );
            return new(
                found.Name,
                at,
                read.Text,
                read.Model,
                await pictures.KeepAsync(run.AuditId, picture, cancellationToken)
            );
        }
        catch (PictureUnreadException e)
        {
            throw new ReadFailedException(e.Message);
        }
    }

    [
        Tool(Tier.Green, Outside = false),
        Description("Shows the person in this conversation what a camera sees, live, until close_live_feed.")
    ]
    public async Task<LiveFeed> ShowLiveFeedAsync([Length(1, 64), Description(CameraWords)] string camera)
    {
        var found = await AskAsync(() => Task.FromResult(cameras.Find(camera)));
        return found.Online is false
            ? throw new ReadFailedException($"No pictures come from {found.Title} now.")
            : new(found.Name, found.Title, true, $"/cameras/{found.Name}");
    }

    [
        Tool(Tier.Green, Outside = false),
        Description("Closes the live pictures of a camera that this conversation shows.")
    ]
    public async Task<LiveFeed> CloseLiveFeedAsync([Length(1, 64), Description(CameraWords)] string camera)
    {
        var found = await AskAsync(() => Task.FromResult(cameras.Find(camera)));
        return new(found.Name, found.Title, false, $"/cameras/{found.Name}");
    }

    private static Plan PlanAnalyzeCameraSnapshot(string camera) =>
        new() { Summary = $"A model looks at what the camera {PlainText.Shown(camera, 64)} sees now." };

    /// <summary>Where nobody is named the whole family would be unknown.</summary>
    private async Task NeedNamesAsync(CancellationToken cancellationToken)
    {
        if (!(await store.RulesAsync(cancellationToken)).Faces)
        {
            throw new ReadFailedException(
                "Nobody can say who is known and who is not: an administrator has switched off that people are named, under Settings, Cameras. query_nvr_detections lists people without names."
            );
        }
    }

    private DateTimeOffset Since(int minutes) => clock.GetUtcNow().AddMinutes(-minutes);

    private async Task<Rows<CameraDetection>> SeenAsync(SightingQuery query, CancellationToken cancellationToken) =>
        new(
            [
                .. (await AskAsync(() => cameras.SeenAsync(query, cancellationToken))).Select(s => new CameraDetection(
                    s.Start,
                    s.End,
                    s.Camera,
                    s.Label,
                    s.Name,
                    s.Zones
                )),
            ],
            0,
            []
        );

    private static async Task<T> AskAsync<T>(Func<Task<T>> ask)
    {
        try
        {
            return await ask();
        }
        catch (NvrException e)
        {
            throw new ReadFailedException(e.Message);
        }
    }
}

/// <summary>A picture as it was taken; <c>Picture</c> is where this server has it.</summary>
public sealed record CameraPicture(string Camera, string Title, DateTimeOffset At, int Bytes, string Picture);

/// <summary>Something that a camera tracked; it is still there while it has no end. The name is that of a recognised face, or what stands on a thing.</summary>
public sealed record CameraDetection(
    DateTimeOffset At,
    DateTimeOffset? EndedAt,
    string Camera,
    string Label,
    string? Name,
    IReadOnlyList<string> Zones
);

public sealed record KnownFace(string Name, string? LastCamera, DateTimeOffset? LastAt);

/// <summary>What a model said of a picture.</summary>
public sealed record CameraReading(string Camera, DateTimeOffset At, string Answer, string Model, string Picture);

public sealed record LiveFeed(string Camera, string Title, bool Shown, string Page);

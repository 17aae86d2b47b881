using System.Security.Claims;

namespace Jarvis.Server.SmartHome;

/// <summary>What cameras see and saw, as people and tools read it.</summary>
internal sealed class Cameras(Nvr nvr, CameraFeed feed, CameraStore store)
{
    private const int MostLabels = 100;

    public CameraBoard Now => feed.Now;

    /// <summary>The camera of that name or title, or the only one whose name has these words: "the front door camera".</summary>
    /// <exception cref="NvrException">There is none; the message names those that there are.</exception>
    public CameraNow Find(string named) =>
        feed.Now.Cameras.FirstOrDefault(c =>
            c.Name.Equals(named, StringComparison.OrdinalIgnoreCase)
            || c.Title.Equals(named, StringComparison.OrdinalIgnoreCase)
        )
        ?? Like(named)
        ?? throw new NvrException(
            !feed.Now.IsSetUp ? "No cameras are set up; an administrator adds Frigate under Settings, Cameras."
                : feed.Now.Cameras.Count == 0
                    ? feed.Now.Trouble ?? "Nothing is known of the cameras yet; ask again in a moment."
                : $"There is no camera {Jarvis.Safety.PlainText.Shown(named, 64)}; there are {string.Join(", ", feed.Now.Cameras.Select(c => c.Name))}.",
            System.Net.HttpStatusCode.NotFound
        );

    private CameraNow? Like(string named)
    {
        var words = Naming.Words(named).Except(["the", "my", "our", "camera", "cam"]).ToList();
        return
            words.Count > 0
            && feed.Now.Cameras.Where(c => !words.Except(Naming.Words($"{c.Name} {c.Title}")).Any()).ToList()
                is [var only]
            ? only
            : null;
    }

    /// <summary>What was seen, the newest first; without names where faces are not read, and then whatever name is asked for.</summary>
    public async Task<IReadOnlyList<Sighting>> SeenAsync(SightingQuery query, CancellationToken cancellationToken)
    {
        var named = (await store.RulesAsync(cancellationToken)).Faces;
        var seen = await (await nvr.GetAsync(cancellationToken)).Client.SightingsAsync(
            named ? query : query with { Names = null },
            cancellationToken
        );
        return named ? seen : [.. seen.Select(s => s.IsPerson ? s with { Name = null } : s)];
    }

    /// <summary>Who can be recognised, with how many pictures of each, and where they were seen last.</summary>
    public async Task<IReadOnlyList<(string Name, int? Pictures, Sighting? Last)>> KnownAsync(
        CancellationToken cancellationToken
    )
    {
        if (!(await store.RulesAsync(cancellationToken)).Faces)
        {
            return [];
        }

        var client = (await nvr.GetAsync(cancellationToken)).Client;
        var faces = await client.FacesAsync(cancellationToken);
        if (faces.Count == 0)
        {
            return [];
        }

        var seen = await client.SightingsAsync(
            new()
            {
                Label = "person",
                Names = [.. faces.Select(f => f.Name).Take(MostLabels)],
                Limit = MostLabels,
            },
            cancellationToken
        );
        List<(string, int?, Sighting?)> known = [];
        foreach (var (name, pictures) in faces)
        {
            var last = seen.FirstOrDefault(s => s.Name == name);
            // Others may have come by so often since that this one is not among the last.
            if (last is null && seen.Count == MostLabels && known.Count < MostLabels)
            {
                last = await client.SightingsAsync(
                    new()
                    {
                        Label = "person",
                        Names = [name],
                        Limit = 1,
                    },
                    cancellationToken
                )
                    is [var older, ..]
                    ? older
                    : null;
            }

            known.Add((name, pictures, last));
        }

        return known;
    }

    public async Task<FacesView> FacesAsync(Func<Sighting, DetectionView> shown, CancellationToken cancellationToken)
    {
        var rules = await store.RulesAsync(cancellationToken);
        var (known, people) = (
            await KnownAsync(cancellationToken),
            await SeenAsync(new() { Label = "person", Limit = MostLabels }, cancellationToken)
        );
        return new(
            rules.Faces,
            [
                .. known
                    .Select(k => new FaceView(k.Name, k.Pictures, k.Last is { } last ? shown(last) : null))
                    .OrderByDescending(f => f.Last?.At),
            ],
            rules.Faces ? [.. people.Where(p => p.Name is null).Take(12).Select(shown)] : []
        );
    }

    public static DetectionView Shown(Sighting seen, ClaimsPrincipal user, CameraViewers viewers) =>
        new(
            seen.Id,
            seen.Camera,
            seen.Label,
            seen.Name,
            seen.Score,
            seen.Zones,
            seen.Start,
            seen.End,
            viewers.Sign(user, CameraMedia.ThumbnailOf(seen.Id)),
            seen.HasSnapshot ? viewers.Sign(user, CameraMedia.SnapshotOf(seen.Id)) : null,
            seen.HasClip ? viewers.Sign(user, CameraMedia.ClipOf(seen.Id)) : null
        );
}

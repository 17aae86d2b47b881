using System.Security.Claims;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Cameras;

/// <summary>Read-only camera and detection queries for the API and the tools.</summary>
internal sealed class CameraQueryService(
    NvrConnectionProvider connections,
    CameraMonitor monitor,
    Documents<CameraRules> cameraRules
)
{
    private const int MaxLabels = 100;
    private static readonly string[] StopWords = ["the", "my", "our", "camera", "cam"];

    public CameraSystemStatus Status => monitor.Status;

    /// <summary>
    /// Finds a camera by name or title, or the only camera that matches all words of a phrase such as "the front door
    /// camera".
    /// </summary>
    /// <exception cref="NvrException">No camera matches. The message lists the available cameras.</exception>
    public CameraStatus Find(string cameraName) =>
        monitor.Status.Cameras.FirstOrDefault(c =>
            c.Name.Equals(cameraName, StringComparison.OrdinalIgnoreCase)
            || c.Title.Equals(cameraName, StringComparison.OrdinalIgnoreCase)
        )
        ?? FindByWords(cameraName)
        ?? throw new NvrException(DescribeMissingCamera(cameraName), System.Net.HttpStatusCode.NotFound);

    private string DescribeMissingCamera(string cameraName)
    {
        var status = monitor.Status;
        if (!status.IsConfigured)
        {
            return NvrException.NotSetUpMessage;
        }

        if (status.Cameras.Count == 0)
        {
            return status.Error ?? "The camera list has not loaded yet. Try again in a moment.";
        }

        return $"There is no camera {Jarvis.Safety.PlainText.Shown(cameraName, 64)}. Available cameras: "
            + $"{string.Join(", ", status.Cameras.Select(c => c.Name))}.";
    }

    private CameraStatus? FindByWords(string cameraName)
    {
        var words = SearchWords.Split(cameraName).Except(StopWords).ToList();
        return
            words.Count > 0
            && monitor.Status.Cameras.Where(c => !words.Except(SearchWords.Split($"{c.Name} {c.Title}")).Any()).ToList()
                is [var only]
            ? only
            : null;
    }

    /// <summary>
    /// Returns detections, newest first. If face names are disabled, names are removed and the name filter is ignored.
    /// </summary>
    public async Task<IReadOnlyList<FrigateDetection>> GetDetectionsAsync(
        DetectionQuery query,
        CancellationToken cancellationToken
    )
    {
        var includeNames = (await cameraRules.GetAsync(cancellationToken)).Faces;
        var detections = await (await connections.GetAsync(cancellationToken)).Client.GetDetectionsAsync(
            includeNames ? query : query with { Names = null },
            cancellationToken
        );
        return includeNames ? detections : [.. detections.Select(s => s.IsPerson ? s with { Name = null } : s)];
    }

    /// <summary>Returns the known faces, each with its number of training images and its latest detection.</summary>
    public async Task<IReadOnlyList<(string Name, int? ImageCount, FrigateDetection? Last)>> GetKnownFacesAsync(
        CancellationToken cancellationToken
    )
    {
        if (!(await cameraRules.GetAsync(cancellationToken)).Faces)
        {
            return [];
        }

        var client = (await connections.GetAsync(cancellationToken)).Client;
        var faces = await client.GetFacesAsync(cancellationToken);
        if (faces.Count == 0)
        {
            return [];
        }

        var detections = await client.GetDetectionsAsync(
            new()
            {
                Label = "person",
                Names = [.. faces.Select(f => f.Name).Take(MaxLabels)],
                Limit = MaxLabels,
            },
            cancellationToken
        );
        List<(string, int?, FrigateDetection?)> known = [];
        foreach (var (name, images) in faces)
        {
            var last = detections.FirstOrDefault(s => s.Name == name);
            // Frequent visits by other people may have pushed this person out of the latest results.
            if (last is null && detections.Count == MaxLabels && known.Count < MaxLabels)
            {
                last = await client.GetDetectionsAsync(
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

            known.Add((name, images, last));
        }

        return known;
    }

    public async Task<FacesView> GetFacesViewAsync(
        Func<FrigateDetection, DetectionView> toView,
        CancellationToken cancellationToken
    )
    {
        var rules = await cameraRules.GetAsync(cancellationToken);
        var known = await GetKnownFacesAsync(cancellationToken);
        var people = await GetDetectionsAsync(new() { Label = "person", Limit = MaxLabels }, cancellationToken);
        return new(
            rules.Faces,
            [
                .. known
                    .Select(k => new FaceView(k.Name, k.ImageCount, k.Last is { } last ? toView(last) : null))
                    .OrderByDescending(f => f.Last?.At),
            ],
            rules.Faces ? [.. people.Where(p => p.Name is null).Take(12).Select(toView)] : []
        );
    }

    public static DetectionView ToView(FrigateDetection detection, ClaimsPrincipal user, CameraViewerAccess viewers) =>
        new(
            detection.Id,
            detection.Camera,
            detection.Label,
            detection.Name,
            detection.Score,
            detection.Zones,
            detection.Start,
            detection.End,
            viewers.Sign(user, CameraMediaEndpoints.ThumbnailPath(detection.Id)),
            detection.HasSnapshot ? viewers.Sign(user, CameraMediaEndpoints.SnapshotPath(detection.Id)) : null,
            detection.HasClip ? viewers.Sign(user, CameraMediaEndpoints.ClipPath(detection.Id)) : null
        );
}

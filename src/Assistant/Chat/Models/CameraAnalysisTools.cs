using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Cameras;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The tool that shows a camera image to a vision model.</summary>
[RequiresIntegration(Integration.Cameras)]
internal sealed class CameraAnalysisTools(
    CameraQueryService queryService,
    CameraMediaEndpoints media,
    CameraImageStore images,
    Documents<CameraRules> cameraRules,
    ImageAnalyzer reader,
    TimeProvider clock
)
{
    [Tool(Tier.Yellow, TimeoutSeconds = 200), ClusterWide]
    [Description(
        "Asks a vision model a question about a camera's current image. "
            + "Models outside the local network see only cameras that an administrator has allowed."
    )]
    [Examples(
        "what do you see on the {name} camera",
        "is there a package on the porch",
        "describe the driveway camera picture",
        "is the garage door open on the camera",
        "look at the cam and tell me if the car is there"
    )]
    [ChangesNothing]
    [Phrase("ask a model about a camera's image")]
    [Traits(ToolTraits.Foreground)]
    [Headline("{answer}")]
    public Planned<SnapshotAnalysis> AnalyzeCameraSnapshot(
        [Length(1, 64), Description(CameraTools.CameraDescription)] string camera,
        [Length(1, 300)] string question = "What can be seen?"
    )
    {
        var plan = new Plan
        {
            Summary = $"Send the current image of camera {PlainText.Shown(camera, 64)} to a model for analysis.",
        };
        return new(plan, (run, cancellationToken) => AnalyzeAsync(camera, question, run, cancellationToken));
    }

    private async Task<SnapshotAnalysis> AnalyzeAsync(
        string camera,
        string question,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var cameraInfo = await CameraTools.QueryNvrAsync(() => Task.FromResult(queryService.Find(camera)));
        var image = await CameraTools.QueryNvrAsync(() =>
            media.GetLatestImageAsync(cameraInfo.Name, cancellationToken)
        );
        var at = clock.GetUtcNow();
        var rules = await cameraRules.GetAsync(cancellationToken);
        try
        {
            var analysis = await reader.AnalyzeAsync(
                image,
                question,
                rules.Model,
                rules.Cloud.Contains(cameraInfo.Name),
                cancellationToken
            );
            return new(
                cameraInfo.Name,
                at,
                analysis.Text,
                analysis.Model,
                await images.SaveAsync(run.AuditId, image, cancellationToken)
            );
        }
        catch (ImageAnalysisException e)
        {
            throw new ReadFailedException(e.Message);
        }
    }
}

/// <summary>A model's answer about a snapshot.</summary>
public sealed record SnapshotAnalysis(string Camera, DateTimeOffset At, string Answer, string Model, string ImageUrl);

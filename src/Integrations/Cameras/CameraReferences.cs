using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Cameras;

/// <summary>The model that analyzes images. It stays, so that no image goes to a model that nobody chose.</summary>
internal sealed class CameraReferences(Documents<CameraRules> cameraRules) : IReferenceSource<CameraRules>
{
    private const string Effect = "It will analyze no images until you choose another model.";

    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        Read(await cameraRules.GetAsync(cancellationToken))
            .Select(model => new Reference(model, "Camera analysis", Effect));

    public IEnumerable<ReferenceTarget> Read(CameraRules request) =>
        ReferenceTarget.From(ReferenceKind.Model, [request.Model]);
}

using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Demo;

namespace Jarvis.Maintenance.Apps;

/// <summary>Compares a container's image with the digest of its tag. The demo's registry answers in this process.</summary>
internal sealed class ImageUpdateSource(
    ImageChecker checker,
    AppDiscoveryStore settings,
    SimulatedHosts simulated,
    DemoSimulator demo
)
{
    public AppUpdate GetUpdate(string cluster, GuestApp app)
    {
        if (app.Container is not { } container)
        {
            return new(AppUpdateStatus.Unknown, ImageNotes.NotContainer);
        }

        if (!settings.Get(cluster).CheckImages)
        {
            return new(AppUpdateStatus.Unknown, ImageNotes.Off);
        }

        var (image, reason) = PulledImage.FromContainer(container);
        if (image is null)
        {
            return new(AppUpdateStatus.Unknown, reason);
        }

        if (simulated.IsSimulated(cluster) && demo.GetImageDigest(container.Image) is { } digest)
        {
            return image.Digests.Contains(digest)
                ? ImageChecker.DescribeUnmoved(image.Tag, default)
                : new(AppUpdateStatus.Available, ImageNotes.Available);
        }

        return image.HasRegistryDigests ? checker.GetUpdate(image) : new(AppUpdateStatus.Unknown, ImageNotes.Local);
    }

    /// <summary>Returns when the app's registry last answered, or null if it was not asked.</summary>
    public DateTimeOffset? GetCheckTime(GuestApp app) =>
        app.Container is { } container && PulledImage.FromContainer(container) is ({ } image, _)
            ? checker.GetCheckTime(image)
            : null;
}

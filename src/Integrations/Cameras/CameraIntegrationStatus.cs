using Jarvis.Platform.Search;

namespace Jarvis.Integrations.Cameras;

internal sealed class CameraIntegrationStatus(CameraMonitor monitor) : IIntegrationStatus
{
    public Integration Integration => Integration.Cameras;

    public bool IsConfigured => monitor.Status.IsConfigured;
}

using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

internal sealed class RestartCrashedContainer() : RestartCrashedGuest(GuestType.Container)
{
    public override string Name => "restart-crashed-container";

    public override string Summary => "Starts a container that stopped unexpectedly.";

    public override string Tool => "start_container";

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromSeconds(10);
}

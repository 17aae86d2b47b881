using Jarvis.Platform.Search;

namespace Jarvis.Integrations.Home;

internal sealed class HomeIntegrationStatus(HomeAssistantStateWorker stateWorker, PresenceTracker presence)
    : IIntegrationStatus
{
    public Integration Integration => Integration.Home;

    public bool IsConfigured => stateWorker.Current.Address is not null || presence.People.Count > 0;
}

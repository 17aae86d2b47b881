using Jarvis.Platform.Search;

namespace Jarvis.Integrations.Hosts;

internal sealed class SshIntegrationStatus(SshHostResolver hosts) : IIntegrationStatus
{
    public Integration Integration => Integration.Ssh;

    public bool IsConfigured => hosts.CanRunCommands;
}

using Jarvis.Server.Search;

namespace Jarvis.Server.Hosts.Ssh;

internal sealed class SshIntegrationStatus(SshHostResolver hosts) : IIntegrationStatus
{
    public Integration Integration => Integration.Ssh;

    public bool IsConfigured => hosts.CanRunCommands;
}

using Jarvis.Integrations.Hosts;

namespace Jarvis.Server.Setup;

/// <summary>Sets up SSH, which upgrades, shells, files and temperatures need.</summary>
internal sealed class SshStep(INodeDirectory nodes, SshHostResolver hosts) : SetupStep
{
    public override string Id => "ssh";

    public override string Title => "SSH";

    public override bool Required => false;

    public override int Order => 500;

    public override ValueTask<bool> IsDoneAsync(CancellationToken cancellationToken) =>
        new(nodes.GetAll().Any(id => !hosts.IsSimulated(id.Cluster) && hosts.Find(id.Cluster, id.Node) is not null));
}

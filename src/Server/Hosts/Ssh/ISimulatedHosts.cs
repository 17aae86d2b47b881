namespace Jarvis.Server.Hosts.Ssh;

/// <summary>Provides the SSH hosts of simulated nodes.</summary>
internal interface ISimulatedHosts
{
    /// <summary>Whether a cluster's nodes are simulated.</summary>
    bool IsSimulated(string cluster);

    /// <summary>Returns the host of a simulated node, or the reason why it has none.</summary>
    (SshHost? Host, string? Reason) Find(string cluster, string node);
}

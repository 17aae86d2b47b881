using System.IO.Enumeration;

namespace Jarvis.Server.Ssh;

/// <summary>A node as it is reached by SSH.</summary>
public sealed record SshHost(
    string Cluster,
    string Node,
    string Address,
    int Port,
    string User,
    string KeyFile,
    string PassphraseFile,
    string Path
)
{
    /// <summary>Null for all real hosts.</summary>
    internal OwnHost? Own { get; init; }

    internal bool IsRoot => User == "root";

    /// <summary>As people call it: <c>jarvis@pve1</c>.</summary>
    internal string Called => $"{User}@{Node}";
}

/// <summary>What is particular to a host that this server has made for a simulated node.</summary>
/// <param name="Key">By which it is known without anybody having compared it.</param>
/// <param name="Account">Of this machine, under which one signs in to it.</param>
/// <param name="OnlyTerminal">Why it is for terminals alone, where this machine could not make a real one; else null.</param>
internal sealed record OwnHost(HostKey Key, string Account, string? OnlyTerminal);

/// <summary>The hosts behind simulated nodes.</summary>
/// <param name="Has">Whether the nodes of a cluster are simulated.</param>
/// <param name="Find">The host of such a node by its cluster and name, or else why there is none.</param>
internal sealed record SimulatedHosts(Func<string, bool> Has, Func<string, string, (SshHost? Host, string? Why)> Find);

/// <summary>Which nodes are set up for SSH, and how.</summary>
internal sealed class SshHosts(IReadOnlyList<SshHostOptions> configured, SimulatedHosts simulated)
{
    /// <summary>Null when the node is not set up. A simulated one never leads to a configured host: what fits it there is a real node of the same name.</summary>
    public SshHost? Find(string cluster, string node) =>
        IsSimulated(cluster) ? simulated.Find(cluster, node).Host
        : configured.FirstOrDefault(o =>
            (o.Cluster.Length == 0 || o.Cluster == cluster)
            && FileSystemName.MatchesSimpleExpression(o.Node, node, ignoreCase: false)
        )
            is { } fits
            ? new(
                cluster,
                node,
                fits.Address.Replace(SshHostOptions.WholeNode, node, StringComparison.Ordinal),
                fits.Port,
                fits.User,
                fits.KeyFile,
                fits.PassphraseFile,
                fits.Path
            )
        : null;

    /// <summary>Whether the nodes of a cluster are simulated: they have neither sensors, nor packages of their own, nor a shell in their guests.</summary>
    public bool IsSimulated(string cluster) => simulated.Has(cluster);

    /// <exception cref="SshFailedException">It is not set up; the message says how to do that.</exception>
    public SshHost Get(string cluster, string node) =>
        Find(cluster, node)
        ?? throw new SshFailedException(
            SshTrouble.NotSetUp,
            IsSimulated(cluster) && simulated.Find(cluster, node).Why is { } why
                ? why
                : $"SSH is not set up for the node {node}: nothing can be run there. An administrator names a key in the configuration (Ssh:Hosts:0:KeyFile) and then follows Settings → SSH; docs/operating.md has the steps."
        );
}

/// <summary>Why a node cannot be used by SSH.</summary>
public enum SshTrouble
{
    NotSetUp,
    KeyUnknown,
    KeyChanged,
    Refused,
    Unreachable,
    Busy,
    Lost,
}

/// <summary>A command was not run, or (<see cref="SshTrouble.Lost"/>) nobody knows how it ended.</summary>
internal sealed class SshFailedException(SshTrouble trouble, string message) : Exception(message)
{
    public SshTrouble Trouble => trouble;
}

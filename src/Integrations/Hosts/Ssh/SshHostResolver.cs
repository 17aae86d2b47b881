using System.IO.Enumeration;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>The SSH connection settings of a node.</summary>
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
    /// <summary>Null for real hosts.</summary>
    internal DemoHostInfo? Demo { get; init; }

    /// <summary>Null if the key is in <see cref="KeyFile"/>.</summary>
    internal GeneratedSshKey? GeneratedKey { get; init; }

    internal bool IsRoot => User == "root";

    /// <summary>For example, <c>jarvis@pve1</c>.</summary>
    internal string DisplayName => $"{User}@{Node}";
}

/// <summary>Details of a host that this server created for a simulated node.</summary>
/// <param name="Key">The host key, which is trusted without verification.</param>
/// <param name="Account">The local account that is used to sign in.</param>
/// <param name="TerminalOnlyReason">
/// Why the host supports only terminals, if this machine could not create a full one; otherwise null.
/// </param>
internal sealed record DemoHostInfo(HostKey Key, string Account, string? TerminalOnlyReason);

/// <summary>Resolves nodes to their SSH settings.</summary>
internal sealed class SshHostResolver(
    IReadOnlyList<SshHostOptions> configured,
    SimulatedHosts simulated,
    SshAccessStore accessStore,
    INodeDirectory nodes
)
{
    /// <summary>The account that a generated key signs in to. Tests replace it with the account that runs them.</summary>
    public string GeneratedKeyUser { get; set; } = ClusterSetupCommand.User;

    /// <summary>Whether SSH is set up for any node. A key that cannot be read now counts too.</summary>
    public bool IsSetUp =>
        configured.Count > 0
        || nodes
            .GetClusters()
            .Any(cluster => IsSimulated(cluster.Key) || accessStore.Load(cluster.Key) is not (null, null));

    /// <summary>Whether commands can run on any node. A simulated node has no shell, or one for terminals only.</summary>
    public bool CanRunCommands =>
        configured.Count > 0
        || nodes.GetClusters().Any(cluster => accessStore.Load(cluster.Key) is not (null, null))
        || nodes.GetAll().Any(node => IsSimulated(node.Cluster) && CanRunCommandsOn(node.Cluster, node.Node));

    public bool CanRunCommandsOn(string cluster, string node) =>
        Find(cluster, node) is { } host && host.Demo?.TerminalOnlyReason is null;

    /// <summary>Says that SSH is not set up for a node, and what to do about it.</summary>
    public static string DescribeNotSetUp(string node) =>
        $"SSH is not set up for the node {node}. An administrator can set it up under Settings → SSH.";

    /// <summary>Returns null if SSH is not set up for the node, or its setup has not been tested yet.</summary>
    public SshHost? Find(string cluster, string node)
    {
        var host = FindIncludingUntested(cluster, node);
        return host?.GeneratedKey is null || accessStore.Find(cluster)?.EnabledNodes.Contains(node) is true
            ? host
            : null;
    }

    /// <summary>
    /// A configured entry takes precedence over a generated key. A simulated node never uses the configuration, because
    /// a matching entry would be for a real node of the same name.
    /// </summary>
    public SshHost? FindIncludingUntested(string cluster, string node)
    {
        if (IsSimulated(cluster))
        {
            return simulated.Find(cluster, node).Value;
        }

        var entry = configured.FirstOrDefault(o =>
            (o.Cluster.Length == 0 || o.Cluster == cluster)
            && FileSystemName.MatchesSimpleExpression(o.Node, node, ignoreCase: false)
        );
        if (entry is null)
        {
            return FindGenerated(cluster, node);
        }

        return new(
            cluster,
            node,
            entry.Address.Replace(SshHostOptions.NodePlaceholder, node, StringComparison.Ordinal),
            entry.Port,
            entry.User,
            entry.KeyFile,
            entry.PassphraseFile,
            entry.Path
        );
    }

    /// <summary>
    /// Whether a cluster's nodes are simulated. Simulated nodes have no sensors, no packages of their own and no shell
    /// in their guests.
    /// </summary>
    public bool IsSimulated(string cluster) => simulated.IsSimulated(cluster);

    /// <exception cref="SshFailedException">
    /// SSH is not set up for the node. The message gives the next step.
    /// </exception>
    public SshHost Get(string cluster, string node) =>
        Find(cluster, node)
        ?? throw (
            IsSimulated(cluster) && simulated.Find(cluster, node).Error is { } reason
                ? new SshFailedException(SshErrorKind.NotSetUp, reason) { IsSimulated = true }
                : new SshFailedException(SshErrorKind.NotSetUp, DescribeNotSetUp(node))
        );

    private SshHost? FindGenerated(string cluster, string node)
    {
        if (accessStore.Find(cluster) is not { } access)
        {
            return null;
        }

        var address = access.Addresses.GetValueOrDefault(node) ?? nodes.FindAddress(cluster, node) ?? node;
        return new(cluster, node, address, access.Port, GeneratedKeyUser, "", "", SshHostOptions.DefaultPath)
        {
            GeneratedKey = access.Key,
        };
    }
}

/// <summary>The kind of SSH failure.</summary>
public enum SshErrorKind
{
    NotSetUp,
    KeyUnknown,
    KeyChanged,
    Refused,
    Unreachable,
    Busy,
    Lost,
}

/// <summary>A command did not run, or (<see cref="SshErrorKind.Lost"/>) its outcome is unknown.</summary>
internal sealed class SshFailedException(SshErrorKind kind, string message) : Exception(message), IHasCause
{
    public SshErrorKind Kind => kind;

    /// <summary>Whether the node is simulated, so that no setup can help.</summary>
    public bool IsSimulated { get; init; }

    public CauseCode? Cause =>
        kind switch
        {
            _ when IsSimulated => null,
            SshErrorKind.NotSetUp => CauseCode.SshNotSetUp,
            SshErrorKind.KeyUnknown or SshErrorKind.KeyChanged or SshErrorKind.Refused => CauseCode.SshRejected,
            _ => CauseCode.SshUnreachable,
        };
}

using System.Collections.Concurrent;
using System.Data.Common;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// A node's SSH status: not configured, key awaiting verification, key changed, ready, failed, or not tested yet.
/// </summary>
public enum SshState
{
    NotSetUp,
    KeyUnknown,
    KeyChanged,
    Ready,
    Failed,
    Untried,
}

/// <summary>
/// A node's SSH settings and status, for administrators. The address is null if SSH is not configured.
/// </summary>
public sealed record SshHostView
{
    public required string Cluster { get; init; }
    public required string Node { get; init; }
    public required SshState State { get; init; }
    public string? Address { get; init; }
    public int? Port { get; init; }
    public string? User { get; init; }

    /// <summary>The accepted host key.</summary>
    public HostKey? Accepted { get; init; }
    public string? AcceptedBy { get; init; }
    public DateTimeOffset? AcceptedAt { get; init; }

    /// <summary>The unaccepted host key that the node presents.</summary>
    public HostKey? Offered { get; init; }

    /// <summary>The last connection error, a warning from the last test, or null.</summary>
    public string? Error { get; init; }

    /// <summary>
    /// A command to paste into a root shell on the node. It creates the account and prints the host keys for
    /// verification. Null unless the node's key is from the configuration.
    /// </summary>
    public string? SetUpLine { get; init; }
}

/// <summary>Tests SSH connections, accepts host keys and reports each node's SSH status.</summary>
internal sealed class SshHostService(
    SshHostResolver hosts,
    HostKeyStore keys,
    SshConnectionPool pool,
    SshCommandRunner commands,
    SshAccessService access,
    INodeDirectory nodes
)
{
    /// <summary>What each host's last test found after it had connected.</summary>
    private readonly ConcurrentDictionary<SshHost, TestProblem> _problems = new();

    public async Task<IReadOnlyList<SshHostView>> ListAsync(CancellationToken cancellationToken)
    {
        List<SshHostView> views = [];
        foreach (var (cluster, node) in nodes.GetAll())
        {
            views.Add(await CreateViewAsync(cluster, node, cancellationToken));
        }

        return views;
    }

    /// <summary>
    /// Reconnects and runs a harmless command. The first success with a generated key completes the node's setup.
    /// Returns null if the node does not exist.
    /// </summary>
    public async Task<SshHostView?> TestAsync(
        string cluster,
        string node,
        string userName,
        CancellationToken cancellationToken
    )
    {
        if (!nodes.GetAll().Contains((cluster, node)))
        {
            return null;
        }

        if (hosts.FindIncludingUntested(cluster, node) is { } host)
        {
            _problems.TryRemove(host, out _);
            if (await FindProblemAsync(host, userName, cancellationToken) is { } problem)
            {
                _problems[host] = problem;
            }
        }

        return await CreateViewAsync(cluster, node, cancellationToken);
    }

    /// <summary>
    /// Accepts the key that the host currently presents if it matches the verified fingerprint. Returns false
    /// otherwise.
    /// </summary>
    public async Task<bool> AcceptAsync(
        string cluster,
        string node,
        string fingerprint,
        string userName,
        CancellationToken cancellationToken
    )
    {
        if (!nodes.GetAll().Contains((cluster, node)) || hosts.FindIncludingUntested(cluster, node) is not { } host)
        {
            return false;
        }

        await ProbeAsync(host, cancellationToken);
        if (keys.GetOfferedKey(host) is not { } presented || presented.Fingerprint != fingerprint)
        {
            return false;
        }

        await keys.AcceptAsync(host, presented, userName, cancellationToken);
        await ProbeAsync(host, cancellationToken);
        return true;
    }

    private async Task<TestProblem?> FindProblemAsync(
        SshHost host,
        string userName,
        CancellationToken cancellationToken
    )
    {
        pool.Reset(host);
        try
        {
            var result = await commands.RunAsync(host, new("true"), cancellationToken);
            if (result.ExitCode != 0)
            {
                return new(
                    $"{host.User} can sign in to {host.Node} but cannot run commands. Check the account's login shell.",
                    IsFatal: true
                );
            }

            if (host.GeneratedKey is null)
            {
                return null;
            }

            await access.EnableNodeAsync(host, userName, cancellationToken);
            if (host.IsRoot)
            {
                return null;
            }

            var rules = await commands.RunAsync(host, new(NodeSetupCommand.ListRules), cancellationToken);
            if (rules.ExitCode == 0)
            {
                return NodeSetupCommand.IsOutdated(rules.Output)
                    ? new(NodeSetupCommand.DescribeOutdated(host.Node), IsFatal: false)
                    : null;
            }

            return new(
                $"{host.User} has no sudo rules on {host.Node}, so upgrades, services and container commands will "
                    + $"fail. Run the setup command again.",
                IsFatal: false
            );
        }
        catch (SshFailedException e)
        {
            // The connection keeps its own error, and clears it when it connects again.
            return pool.Find(host, SshPurpose.Commands)?.LastError is null ? new(e.Message, IsFatal: true) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return new($"{host.Node} accepts the key, but Jarvis cannot store the result: {e.Message}", IsFatal: true);
        }
    }

    private async Task ProbeAsync(SshHost host, CancellationToken cancellationToken)
    {
        pool.Reset(host);
        try
        {
            await commands.RunAsync(host, new("true"), cancellationToken);
        }
        catch (SshFailedException)
        {
            // The connection records the error.
        }
    }

    private async Task<SshHostView> CreateViewAsync(string cluster, string node, CancellationToken cancellationToken)
    {
        if (hosts.FindIncludingUntested(cluster, node) is not { } host)
        {
            return new()
            {
                Cluster = cluster,
                Node = node,
                State = SshState.NotSetUp,
            };
        }

        var pinned = await FindPinnedKeyAsync(host, cancellationToken);
        var offered = keys.GetOfferedKey(host);
        var connection = pool.Find(host, SshPurpose.Commands);
        var problem = _problems.GetValueOrDefault(host);
        var state = (offered, pinned, connection) switch
        {
            ({ }, null, _) => SshState.KeyUnknown,
            ({ }, { }, _) => SshState.KeyChanged,
            (_, _, { LastError: { } }) => SshState.Failed,
            _ when problem is { IsFatal: true } => SshState.Failed,
            _ when connection is null || hosts.Find(cluster, node) is null => SshState.Untried,
            _ => SshState.Ready,
        };
        return new()
        {
            Cluster = cluster,
            Node = node,
            State = state,
            Address = host.Address,
            Port = host.Port,
            User = host.User,
            Accepted = pinned?.Key,
            AcceptedBy = pinned?.By,
            AcceptedAt = pinned?.At,
            Offered = offered,
            Error = connection?.LastError?.Message ?? problem?.Message,
            SetUpLine = host.Demo is null && host.GeneratedKey is null ? NodeSetupCommand.Build(host) : null,
        };
    }

    private async Task<PinnedKey?> FindPinnedKeyAsync(SshHost host, CancellationToken cancellationToken)
    {
        try
        {
            return await keys.FindAsync(host, cancellationToken);
        }
        catch (DbException)
        {
            // The connection's own error reports this, because no connection is made without the accepted keys.
            return null;
        }
    }

    private sealed record TestProblem(string Message, bool IsFatal);
}

using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Server.Ssh;

/// <summary>The nodes that there are, by cluster; the one thing that must be known of them here.</summary>
public sealed record SshNodes(Func<IReadOnlyList<(string Cluster, string Node)>> All);

/// <summary>How a node stands: not set up · its key waits to be compared · it shows another key than the accepted one · works · does not · not tried yet.</summary>
public enum SshState
{
    NotSetUp,
    KeyUnknown,
    KeyChanged,
    Ready,
    Failed,
    Untried,
}

/// <summary>A node as administrators see it; without an address it is not set up.</summary>
public sealed record SshHostView
{
    public required string Cluster { get; init; }
    public required string Node { get; init; }
    public required SshState State { get; init; }
    public string? Address { get; init; }
    public int? Port { get; init; }
    public string? User { get; init; }

    /// <summary>The accepted key.</summary>
    public HostKey? Accepted { get; init; }
    public string? AcceptedBy { get; init; }
    public DateTimeOffset? AcceptedAt { get; init; }

    /// <summary>What it shows and nobody has accepted.</summary>
    public HostKey? Offered { get; init; }
    public string? Trouble { get; init; }

    /// <summary>A line to paste into a root shell of the node: it makes the account and prints the key to compare.</summary>
    public string? SetUpLine { get; init; }
}

/// <summary>First contact with hosts, and how they stand.</summary>
internal sealed class SshContacts(SshHosts hosts, HostKeys keys, SshPool pool, SshCommands commands, SshNodes nodes)
{
    public async Task<IReadOnlyList<SshHostView>> ListAsync(CancellationToken cancellationToken)
    {
        List<SshHostView> views = [];
        foreach (var (cluster, node) in nodes.All())
        {
            views.Add(await ViewAsync(cluster, node, cancellationToken));
        }

        return views;
    }

    /// <summary>Connects anew and runs something harmless; null when there is no such node.</summary>
    public async Task<SshHostView?> TestAsync(string cluster, string node, CancellationToken cancellationToken)
    {
        if (!nodes.All().Contains((cluster, node)))
        {
            return null;
        }

        if (hosts.Find(cluster, node) is { } host)
        {
            await MeetAsync(host, cancellationToken);
        }

        return await ViewAsync(cluster, node, cancellationToken);
    }

    /// <summary>Accepts the key that the host shows at this moment, if it is the one that was compared; false when it is another, or none.</summary>
    public async Task<bool> AcceptAsync(
        string cluster,
        string node,
        string fingerprint,
        string by,
        CancellationToken cancellationToken
    )
    {
        if (!nodes.All().Contains((cluster, node)) || hosts.Find(cluster, node) is not { } host)
        {
            return false;
        }

        await MeetAsync(host, cancellationToken);
        if (keys.Offered(host) is not { } shown || shown.Fingerprint != fingerprint)
        {
            return false;
        }

        await keys.AcceptAsync(host, shown, by, cancellationToken);
        await MeetAsync(host, cancellationToken);
        return true;
    }

    private async Task MeetAsync(SshHost host, CancellationToken cancellationToken)
    {
        pool.Renew(host);
        try
        {
            await commands.RunAsync(host, new("true"), cancellationToken);
        }
        catch (SshFailedException)
        {
            // Its line keeps why.
        }
    }

    private async Task<SshHostView> ViewAsync(string cluster, string node, CancellationToken cancellationToken)
    {
        if (hosts.Find(cluster, node) is not { } host)
        {
            return new()
            {
                Cluster = cluster,
                Node = node,
                State = SshState.NotSetUp,
            };
        }

        var (pinned, offered, line) = (
            await PinnedAsync(host, cancellationToken),
            keys.Offered(host),
            pool.Find(host, SshPurpose.Commands)
        );
        var state = (offered, pinned, line) switch
        {
            ({ }, null, _) => SshState.KeyUnknown,
            ({ }, { }, _) => SshState.KeyChanged,
            (_, _, { Trouble: { } }) => SshState.Failed,
            (_, _, null) => SshState.Untried,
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
            Trouble = line?.Trouble?.Message,
            SetUpLine = host.Own is null ? SetUpLine.For(host) : null,
        };
    }

    private async Task<PinnedKey?> PinnedAsync(SshHost host, CancellationToken cancellationToken)
    {
        try
        {
            return await keys.FindAsync(host, cancellationToken);
        }
        catch (DbException)
        {
            // Told by the trouble of its line: without the accepted keys nothing is connected to.
            return null;
        }
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(IReadOnlyList<SshHostView>))]
[JsonSerializable(typeof(AcceptKeyRequest))]
internal sealed partial class SshJson : JsonSerializerContext;

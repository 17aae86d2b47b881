using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>An interface as the node's kernel has it. <c>Users</c> are the devices attached to it or built on it.</summary>
internal sealed record NodeLink(string Name, bool IsUp)
{
    public int Mtu { get; init; }
    public string? Master { get; init; }
    public bool IsVlanAware { get; init; }
    public IReadOnlyList<string> Addresses { get; init; } = [];
    public IReadOnlyList<string> Gateways { get; init; } = [];
    public IReadOnlyList<string> Users { get; init; } = [];
}

/// <summary>The lines, comment lines and addresses that Proxmox drops or changes when it writes the file again.</summary>
internal sealed record RewriteLoss(
    IReadOnlyList<int> Lines,
    IReadOnlyList<int> Comments,
    IReadOnlyList<string> Addresses
);

/// <summary>A node that is ready for a change. <c>Digest</c> is the SHA-256 of /etc/network/interfaces.</summary>
internal sealed record NetworkInspection(string Digest, IReadOnlyList<NodeLink> Links, RewriteLoss Rewrite);

[JsonConverter(typeof(JsonStringEnumConverter<TimerState>))]
internal enum TimerState
{
    None,
    Armed,
    Confirmed,
    Reverting,
    Reverted,

    /// <summary>The earlier file is restored, but <c>ifreload</c> has reported an error.</summary>
    ReloadFailed,
}

/// <summary>The state of one change on its node. <c>Staged</c> is the SHA-256 of the staged file, if there is one.</summary>
internal sealed record TimerStatus(TimerState State, int SecondsLeft, string? Staged, IReadOnlyList<NodeLink> Links)
{
    /// <summary>The running guests that were on a bridge before the change, and no longer are.</summary>
    public IReadOnlyList<int> DetachedGuests { get; init; } = [];
}

/// <summary>A request about the change of one run: arm, status, confirm or revert.</summary>
internal sealed record TimerRequest(string Action, string Id, string? Digest = null, int? Seconds = null)
{
    public static string GetId(string auditId) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(auditId)))[..32];
}

/// <summary>The root program that reverts a node's network unless Jarvis confirms a change.</summary>
internal interface INetworkProgram
{
    /// <exception cref="WrongStateException">SSH is not set up, or the program is missing or outdated.</exception>
    Task<Result<NetworkInspection, RootProgramRefusal>> InspectAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    );

    /// <summary>Sends a request over a new connection, because an open one can outlast a change that prevents new ones.</summary>
    /// <exception cref="WrongStateException">The program has refused.</exception>
    /// <exception cref="ShellFailedException">The node is unreachable, or the program has failed.</exception>
    /// <exception cref="OutcomeUnknownException">The connection was lost.</exception>
    Task<TimerStatus> SendAsync(
        LiveCluster cluster,
        string node,
        TimerRequest request,
        CancellationToken cancellationToken
    );
}

internal sealed class NetworkProgram(
    IRootProgramRunner runner,
    NodeShellService shells,
    SshHostResolver hosts,
    SshConnectionPool pool
) : INetworkProgram
{
    [Limit("Time for one request to a node's network program")]
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    public static RootProgram Program { get; } =
        new("jarvis-network", "Changing the network", EmbeddedText.Read(typeof(NetworkProgram), "jarvis-network.py"));

    public Task<Result<NetworkInspection, RootProgramRefusal>> InspectAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        if (hosts.IsSimulated(cluster.Key))
        {
            throw new WrongStateException($"Cannot change the network of {node}, because the node is simulated.")
            {
                Kind = StateErrorKind.Permanent,
            };
        }

        var shell = shells.GetShell(cluster, node);
        return runner.RunAsync<NetworkInspection>(
            shell,
            Program,
            new { action = "inspect" },
            Timeout,
            cancellationToken
        );
    }

    public async Task<TimerStatus> SendAsync(
        LiveCluster cluster,
        string node,
        TimerRequest request,
        CancellationToken cancellationToken
    )
    {
        var shell = shells.GetShell(cluster, node);
        var command = RootProgramRunner.CreateCommand(Program, request, Timeout) with { Purpose = SshPurpose.Network };
        pool.Find(shell.Host, command.Purpose)?.Reset();
        var result = await shells.RunCheckedAsync(shell, command, cancellationToken);
        var (status, refusal) = RootProgramRunner.ParseAnswer<TimerStatus>(Program, node, result.Output);
        return status ?? throw new WrongStateException(refusal!.Message);
    }
}

using System.ComponentModel;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the configuration of a node. Notes are untrusted, so the node's status omits them.</summary>
internal sealed class NodeConfigTools(FanOutQuery fanOut)
{
    [Tool(Tier.Green, Scope = ScopeAccess.WholeClusters)]
    [Description("A node's notes, subscription, repositories and DNS servers, and whether a kernel awaits a reboot.")]
    [Examples(
        "show the notes of {node}",
        "what notes did I write on {node}",
        "what did I write in the description of {node}",
        "does {node} have a subscription",
        "is my Proxmox subscription active",
        "when does the subscription expire",
        "do any nodes need a reboot",
        "does {node} need a reboot",
        "is a reboot required or pending",
        "which package repository am I on",
        "which repositories does {node} use",
        "is the enterprise or the no-subscription repo enabled",
        "which DNS servers do the nodes use",
        "what is the nameserver of {node}",
        "subscription status of the nodes"
    )]
    [Title("Node configuration")]
    [Headline(
        "{?needsReboot}{node} needs a reboot to run its newest kernel.",
        "{?needsReboot=false}{node} runs its newest installed kernel.",
        "Configuration of {node}:"
    )]
    [ShowFacts(
        "Reboot for a new kernel: [{?needsReboot}required][{?needsReboot=false}not required][{?needsReboot!=true,false}unknown]",
        "Repositories: repositories??none | DNS servers: dnsServers??none",
        "Subscription: [{?subscription=notfound}none][{?subscription!=notfound}{subscription}] | product",
        "Next due date: nextDueDate | notes"
    )]
    public Task<NodeSettings> GetNodeConfigAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => fanOut.QueryNodeAsync(node, cluster, ReadAsync, cancellationToken);

    private static async Task<NodeSettings> ReadAsync(ProxmoxClient client, FanOutTarget target)
    {
        var configRead = client.GetNodeConfigAsync(target.Node, CancellationToken.None);
        var subscriptionRead = client.GetSubscriptionAsync(target.Node, CancellationToken.None);
        var repositories = NodeRepositories.ReadAsync(client, target.Node, CancellationToken.None);
        var dnsRead = client.GetNodeDnsAsync(target.Node, CancellationToken.None);
        var packages = client.GetPackageVersionsAsync(target.Node, CancellationToken.None);
        var notes = (await configRead).Description;
        var subscription = await subscriptionRead;
        var dns = await dnsRead;
        var kernels = KernelVersions.Parse((await packages).Select(p => (p.Package, p.CurrentState, p.RunningKernel)));
        return new(
            target.Key,
            target.Node,
            notes is null ? null : SecretRedactor.Default.RedactNotes(notes.Trim()),
            subscription.Status,
            subscription.ProductName,
            subscription.NextDueDate
        )
        {
            Repositories = [.. (await repositories).EnabledHandles],
            DnsServers = [.. new[] { dns.Dns1, dns.Dns2, dns.Dns3 }.OfType<string>()],
            NeedsReboot = kernels?.NeedsReboot,
        };
    }
}

/// <summary><c>Subscription</c> is notfound, new, active, expired, suspended or invalid.</summary>
public sealed record NodeSettings(
    string Cluster,
    string Node,
    string? Notes,
    string Subscription,
    string? Product,
    string? NextDueDate
)
{
    /// <summary>The enabled repositories of Proxmox VE and Ceph.</summary>
    public IReadOnlyList<string> Repositories { get; init; } = [];

    public IReadOnlyList<string> DnsServers { get; init; } = [];

    /// <summary>Whether a newer kernel is installed than the running one. Null if that is unknown.</summary>
    public bool? NeedsReboot { get; init; }
}

using System.Net;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Api;

/// <summary>The services and state available to every handler.</summary>
internal sealed class ApiContext(
    VirtualCluster cluster,
    AccessControl access,
    TicketService ticketService,
    Authenticator authenticator,
    NodeCertificates certificates,
    ConsolePorts consolePorts,
    IReadOnlyDictionary<string, IPEndPoint> addresses
)
{
    private readonly Dictionary<string, List<VirtualInterface>> staged = new(StringComparer.Ordinal);

    public VirtualCluster Cluster => cluster;
    public AccessControl Access => access;
    public TicketService Tickets => ticketService;
    public Authenticator Authenticator => authenticator;
    public NodeCertificates Certificates => certificates;
    public ConsolePorts Consoles => consolePorts;
    public ClusterLog ClusterLog { get; } = new();

    /// <summary>The listening address of each node, which is also the address that the API reports for it.</summary>
    public IReadOnlyDictionary<string, IPEndPoint> Addresses => addresses;

    /// <summary>Returns the node's new network interfaces that have not been applied yet.</summary>
    public List<VirtualInterface> StagedInterfaces(string node) =>
        staged.TryGetValue(node, out var list) ? list : staged[node] = [];
}

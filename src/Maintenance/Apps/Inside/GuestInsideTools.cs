using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>Tools that read inside a Linux guest with fixed scripts, and therefore need no approval.</summary>
internal sealed class GuestInsideTools(
    TargetResolver resolver,
    GuestFactsReader facts,
    GuestPortProber prober,
    GuestSystemReader system
)
{
    private const int TimeoutSeconds = 150;

    [Tool(Tier.Green, MinRole = Role.Operator, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TimeoutSeconds)]
    [Description(
        "A Docker or Podman container in a guest: image, Compose file, mounts, ports, networks, health, and the names of its "
            + "environment variables."
    )]
    [Examples(
        "docker inspect {name} in {guest}",
        "which compose file does the docker container {name} in {guest} use",
        "which volumes does the docker container {name} in {guest} mount",
        "which environment variables does the docker container {name} in {guest} have",
        "which docker networks does the container {name} in {guest} use"
    )]
    [Title("Docker container details")]
    [OfferedTo(Audiences.LargeChat)]
    [Headline("{name:raw} in {vmid}: {status}.")]
    [ShowFacts("image | health | restartPolicy | composeFiles | ports | variables")]
    [ShowTable("mounts", "path | source | type | readOnly")]
    [ShowTable("networks", "Network: name | address")]
    public Task<ContainerDetails> GetDockerContainerAsync(
        [Target(Kind.Guest, NoSelector = true)] GuestRef guest,
        [Description("its name or Compose service"), Length(1, 200)] string container,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => facts.ReadContainerAsync(resolver.GetGuest(guest, cluster), container, cancellationToken);

    [Tool(Tier.Green, MinRole = Role.Operator, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TimeoutSeconds)]
    [Description("The file systems and network shares that are mounted inside a Linux guest, with their options.")]
    [Examples(
        "what is mounted inside {guest}",
        "is the NFS share mounted inside {guest}",
        "findmnt in {guest}",
        "is the share mounted read-only inside {guest}"
    )]
    [Title("Mounts in guest")]
    [Headline("{vmid} has {mounts#mount}.", "No mounts were found in {vmid}.")]
    [ShowTable("mounts", "path | source | folder | type | readOnly")]
    public Task<GuestMountList> GetGuestMountsAsync(
        [Target(Kind.Guest, NoSelector = true)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => facts.ReadMountsAsync(resolver.GetGuest(guest, cluster), cancellationToken);

    [Tool(Tier.Green, MinRole = Role.Operator, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TimeoutSeconds)]
    [Description(
        "The network inside a Linux guest: listening ports with their processes, routes, DNS servers and addresses."
    )]
    [Examples(
        "which ports are listening inside {guest}",
        "which process listens on a port in {guest}",
        "show the routing table inside {guest}",
        "what is the default route inside {guest}",
        "netstat in {guest}"
    )]
    [Title("Ports and routes in guest")]
    [Headline("{vmid} has {listening#listening port}.", "No listening ports were found in {vmid}.")]
    [ShowWarning("warnings")]
    [ShowTable("listening", "port | protocol | address | process | service")]
    [ShowFacts("addresses | DNS servers: dnsServers")]
    [ShowLog("routes", Title = "Routes")]
    public Task<GuestNetwork> GetGuestNetworkAsync(
        [Target(Kind.Guest, NoSelector = true)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => facts.ReadNetworkAsync(resolver.GetGuest(guest, cluster), cancellationToken);

    [Tool(
        Tier.Green,
        MinRole = Role.Operator,
        Scope = ScopeAccess.AnyScope,
        TimeoutSeconds = TimeoutSeconds,
        Sends = true
    )]
    [Description("Resolves a host name inside a Linux guest, with that guest's hosts file and DNS servers.")]
    [Examples(
        "nslookup {name} in {guest}",
        "what does the host name {name} resolve to inside {guest}",
        "can {guest} resolve the domain {name}",
        "dig {name} from {guest}"
    )]
    [Title("Name lookup in guest")]
    [Headline("{name:raw} resolves to {addresses} in {vmid}.", "{name:raw} does not resolve in {vmid}.")]
    public Task<NameLookup> LookUpNameAsync(
        [Target(Kind.Guest, NoSelector = true)] GuestRef guest,
        [Description("a host name"), Length(1, HostNames.MaxLength)] string name,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => facts.LookUpAsync(resolver.GetGuest(guest, cluster), name, cancellationToken);

    [Tool(Tier.Green, MinRole = Role.Operator, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TimeoutSeconds)]
    [Description(
        "Tests whether a guest's port answers, from inside that guest or from another one. Returns the HTTP status of a HEAD "
            + "request, the duration and the certificate, but no body."
    )]
    [Examples(
        "probe port {number} of {guest}",
        "can {guest} connect to port {number} of {guest}",
        "which HTTP status does port {number} of {guest} return",
        "curl port {number} inside {guest}",
        "which certificate does port {number} of {guest} present"
    )]
    [Title("Probe a guest's port")]
    [OfferedTo(Audiences.LargeChat)]
    [Headline("{url} from {from}: {answer.state:words}[, HTTP status {answer.httpStatus}].")]
    [ShowFacts(
        "Certificate: answer.certificate.subject | Issuer: answer.certificate.issuer | Expires: answer.certificate.expiresAt"
    )]
    public async Task<PortProbe> ProbePortAsync(
        [Target(Kind.Guest, NoSelector = true)] GuestRef guest,
        [Range(1, 65_535)] int port,
        PortProtocol protocol = PortProtocol.Tcp,
        [Description(PortUrl.PathDescription), Format(ValueFormat.Strict), Length(1, 200)] string path = "/",
        [Description("the guest that connects; default: the guest itself, over loopback")]
        [Target(Kind.Guest, NoSelector = true)]
            GuestRef? from = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var target = resolver.GetGuest(guest, cluster);
        var source = from is { } other ? resolver.GetGuest(other, cluster) : target;
        var isLocal = (source.Cluster.Key, source.Vmid) == (target.Cluster.Key, target.Vmid);
        var host = isLocal ? $"{IPAddress.Loopback}" : await system.RequireAddressAsync(target);
        RequireAllowed(target, host, path);
        var url = PortUrl.Create(protocol, host, port, path);
        return new(
            target.Cluster.Key,
            target.Vmid,
            source.Vmid,
            url.AbsoluteUri,
            await prober.ProbeAsync(source, url, cancellationToken)
        );
    }

    /// <summary>A guest reports its own address, so it can name any host.</summary>
    private static void RequireAllowed(GuestHandle target, string address, string path)
    {
        if (!AddressGuard.IsAllowed(IPAddress.Parse(address)))
        {
            throw new UrlRefusedException($"Cannot probe {target.DisplayName}: its address {address} is reserved.");
        }

        if (path is not "/" && !ExternalAddress.IsPrivateHost(address))
        {
            throw new UrlRefusedException(
                $"{target.DisplayName} has the public address {address}, to which Jarvis sends no path. Probe it from itself."
            );
        }
    }
}

using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.Clusters;

/// <summary>An address in Proxmox's own web UI. Null for a simulated cluster, which has none.</summary>
public sealed record ProxmoxLink(string? Url);

/// <summary>The REST endpoint for links to Proxmox's own web UI.</summary>
internal static class ProxmoxLinkApi
{
    private static readonly string[] NodeTabs =
    [
        "aptrepositories",
        "ceph-osdtree",
        "ceph-pools",
        "certificates",
        "dns",
        "firewall",
        "network",
        "support",
        "time",
    ];

    private static readonly string[] DatacenterTabs =
    [
        "acme",
        "apitokens",
        "firewall",
        "firewall-options",
        "ha",
        "ha-groups",
        "ha-rules",
        "metricservers",
        "notification-targets",
        "options",
        "permissions",
        "replication",
        "resources",
        "sdn",
        "storage",
        "tfa",
        "users",
    ];

    public static void MapProxmoxLinkApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/clusters/{key}/proxmox-link", GetLink)
            .AllowScoped()
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary(
                "The address of the cluster, or of a guest, node or storage, in Proxmox's web UI. tab selects a panel there."
            );

    private static Results<Ok<ProxmoxLink>, ProblemHttpResult> GetLink(
        string key,
        string? target,
        string? tab,
        LiveClusters clusters,
        ClusterClients clients
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var resourceId = string.IsNullOrEmpty(target) ? "root" : FindResourceId(cluster.Current, target);
        if (resourceId is null)
        {
            return ApiError
                .NotFound("TARGET_UNKNOWN", $"target must be guest/VMID, node/NAME or storage/ID, and exist in {key}.")
                .ToProblem();
        }

        var selection = string.IsNullOrEmpty(tab) ? "" : SelectTab(resourceId, tab);
        if (selection is null)
        {
            return ApiError.BadRequest("TAB_UNKNOWN", "Proxmox has no such tab for this target.").ToProblem();
        }

        if (cluster.Entry.IsDemo || clients.Find(cluster) is not { } connection)
        {
            return TypedResults.Ok(new ProxmoxLink(null));
        }

        // The node that answers API calls also serves the UI. The fragment selects the view and the resource.
        var endpoint = connection.Client.Statistics.Endpoints.FirstOrDefault(e => e.InUse)?.Endpoint
            ?? connection.Options.Endpoints[0];
        return TypedResults.Ok(
            new ProxmoxLink(
                $"{endpoint.Scheme}://{endpoint.Authority}/#v1:=server:={Uri.EscapeDataString(resourceId)}{selection}"
            )
        );
    }

    /// <summary>
    /// Returns the rest of the fragment, or null for an unknown tab. After the log panel, it has one field for the tab of
    /// each of these: node, storage, SDN zone, pool, VM, container, datacenter.
    /// </summary>
    private static string? SelectTab(string resourceId, string tab) =>
        (resourceId.Split('/')[0], tab) switch
        {
            ("node", _) when NodeTabs.Contains(tab) => $":=tasks:={tab}",
            ("qemu", "firewall" or "replication") => $":=tasks:::::={tab}",
            ("lxc", "firewall" or "replication") => $":=tasks::::::={tab}",
            ("root", _) when DatacenterTabs.Contains(tab) => $":=tasks:::::::={tab}",
            _ => null,
        };

    /// <summary>Returns the target's ID in Proxmox's resource tree.</summary>
    private static string? FindResourceId(ClusterSnapshot snapshot, string target) =>
        ResourceRef.Parse(target) switch
        {
            { Vmid: { } vmid } when snapshot.Guest(vmid) is { } guest =>
                $"{(guest.Type is GuestType.Vm ? "qemu" : "lxc")}/{vmid}",
            { NodeName: { } name } when snapshot.Node(name) is not null => $"node/{name}",
            { StorageId: { } id } when snapshot.Storage(id) is { } storage =>
                $"storage/{storage.Node ?? storage.QueryNode}/{storage.Name}",
            _ => null,
        };
}

using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Operations.FormOptions;

/// <summary>Read-only endpoints that supply the choices in the dashboard's action dialogs.</summary>
internal static class PickersApi
{
    [Limit("Container templates that are listed for download")]
    private const int MaxTemplates = 1_000;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);

    public static void MapPickersApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/clusters/{key}")
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .ProducesProblem(404)
            .ProducesProblem(409);
        api.MapGet("/guests/{vmid:int}/migration-targets", GetMigrationTargetsAsync)
            .AllowScoped()
            .WithSummary("The nodes that a guest can migrate to, and why the others are unavailable.");
        api.MapGet("/guests/{vmid:int}/denied-actions", GetGuestDeniedActionsAsync)
            .AllowScoped()
            .WithSummary("The tools that the API token cannot run on a guest.");
        api.MapGet("/nodes/{node}/denied-actions", GetNodeDeniedActionsAsync)
            .AllowScoped()
            .WithSummary("The tools that the API token cannot run on a node.");
        api.MapGet("/nodes/{node}/evacuated-guests", GetEvacuatedGuestsAsync)
            .AllowScoped(ScopeAccess.WholeClusters)
            .ProducesProblem(503)
            .WithSummary("The guests that Jarvis migrated off a node, and that have not returned.");
        api.MapGet("/nodes/{node}/provisioning-options", GetProvisioningOptionsAsync)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("A node's storages, bridges, templates and images, and the next free VMID.");
        api.MapGet("/nodes/{node}/hardware-options", GetHardwareOptionsAsync)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("The CPU types and the USB and PCI resource mappings for a VM on a node.");
        api.MapGet("/nodes/{node}/downloadable-templates", GetDownloadableTemplatesAsync)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("The container templates that a node can download.");
    }

    private static async Task<Results<Ok<MigrationTargets>, ProblemHttpResult>> GetMigrationTargetsAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        ClusterReaders readers,
        ManagedSnapshotService snapshots,
        CancellationToken cancellationToken
    )
    {
        var found = FindListedGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                CacheDuration,
                client => MigrationTargetReader.ReadAsync(new(cluster, guest, client), snapshots, cancellationToken),
                cancellationToken
            );
        return result.ToHttpResult();
    }

    private static async Task<Results<Ok<DeniedActions>, ProblemHttpResult>> GetGuestDeniedActionsAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        ClusterReaders readers,
        CancellationToken cancellationToken
    )
    {
        var found = FindListedGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        var major = GetMajorVersion(cluster.Current.Node(guest.Node));
        var actions = ActionPrivileges.ForGuest(vmid, guest.Type is GuestType.Vm, major);
        return await FindDeniedAsync(cluster, actions, readers, cancellationToken);
    }

    private static async Task<Results<Ok<DeniedActions>, ProblemHttpResult>> GetNodeDeniedActionsAsync(
        string key,
        string node,
        LiveClusters clusters,
        ClusterReaders readers,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = FindNode(clusters, key, node, requireOnline: false);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var actions = ActionPrivileges.ForNode(node, GetMajorVersion(cluster.Current.Node(node)));
        return await FindDeniedAsync(cluster, actions, readers, cancellationToken);
    }

    private static async Task<Results<Ok<EvacuatedGuests>, ProblemHttpResult>> GetEvacuatedGuestsAsync(
        string key,
        string node,
        LiveClusters clusters,
        EvacuationLog log,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = FindNode(clusters, key, node, requireOnline: false);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var guests = await log.FindAwayAsync(cluster, node, cancellationToken);
        return TypedResults.Ok(new EvacuatedGuests(guests.ConvertAll(guest => guest.Vmid)));
    }

    private static async Task<Results<Ok<ProvisioningChoices>, ProblemHttpResult>> GetProvisioningOptionsAsync(
        string key,
        string node,
        LiveClusters clusters,
        ProvisioningChoicesReader reader,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = FindNode(clusters, key, node, requireOnline: true);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        return TypedResults.Ok(await reader.ReadAsync(cluster, node, cancellationToken));
    }

    private static async Task<Results<Ok<HardwareChoices>, ProblemHttpResult>> GetHardwareOptionsAsync(
        string key,
        string node,
        LiveClusters clusters,
        ClusterReaders readers,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = FindNode(clusters, key, node, requireOnline: true);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                CacheDuration,
                client => HardwareChoicesReader.ReadAsync(client, node, cancellationToken),
                cancellationToken
            );
        return result.ToHttpResult();
    }

    private static async Task<Results<Ok<DownloadableTemplates>, ProblemHttpResult>> GetDownloadableTemplatesAsync(
        string key,
        string node,
        LiveClusters clusters,
        ClusterReaders readers,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = FindNode(clusters, key, node, requireOnline: true);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                CacheDuration,
                async client => new DownloadableTemplates([
                    .. (await client.GetApplianceTemplatesAsync(node, cancellationToken))
                        .OrderBy(t => t.Section != "system")
                        .ThenBy(t => t.Template, StringComparer.Ordinal)
                        .Take(MaxTemplates)
                        .Select(t => new DownloadableTemplate(t.Template, t.Package, t.Version, t.Section, t.Headline)),
                ]),
                cancellationToken
            );
        return result.ToHttpResult();
    }

    private static async Task<Results<Ok<DeniedActions>, ProblemHttpResult>> FindDeniedAsync(
        LiveCluster cluster,
        IReadOnlyList<ActionRequirements> actions,
        ClusterReaders readers,
        CancellationToken cancellationToken
    )
    {
        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(CacheDuration, client => client.GetPermissionsAsync(cancellationToken), cancellationToken);
        return result.Value is { } permissions
            ? TypedResults.Ok(DeniedActionFinder.Find(actions, permissions, readers.GetTokenId(cluster)))
            : result.Error!.ToProblem();
    }

    // Version 7 needs the fewest privileges, so an unknown version disables no action by mistake.
    private static int GetMajorVersion(NodeView? node) => PrivilegeCatalog.ParseMajorVersion(node?.Version) ?? 7;

    private static Result<(LiveCluster Cluster, GuestView Guest), ApiError> FindListedGuest(
        LiveClusters clusters,
        string key,
        int vmid
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        return !found.Failed && found.Value.Guest.Missing
            ? ApiError.NotFound("GUEST_UNKNOWN", $"{key} has no guest {vmid}.")
            : found;
    }

    private static Result<LiveCluster, ApiError> FindNode(
        LiveClusters clusters,
        string key,
        string node,
        bool requireOnline
    )
    {
        var cluster = ClusterApi.Find(clusters, key);
        if (cluster.Failed)
        {
            return cluster;
        }

        return cluster.Value.Current.Node(node) switch
        {
            null => ApiError.NotFound("NODE_UNKNOWN", $"{key} has no node '{node}'."),
            { Status: not NodeStatus.Online } when requireOnline => ApiError.Conflict(
                "NODE_OFFLINE",
                $"Node {node} is not online. Choose another node."
            ),
            _ => cluster,
        };
    }
}

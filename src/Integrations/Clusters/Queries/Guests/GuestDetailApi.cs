using System.Globalization;
using System.Security.Claims;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.Clusters;

/// <summary>REST endpoints for guests' addresses, file systems, notes and pending changes.</summary>
internal static class GuestDetailApi
{
    [Limit("IDs in one request for IP addresses")]
    private const int MaxVmids = 200;
    private static readonly TimeSpan SystemCacheDuration = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ConfigCacheDuration = TimeSpan.FromSeconds(2);

    public static void MapGuestDetailApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/clusters/{key}")
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .ProducesProblem(404);
        api.MapGet("/guest-addresses", GetAddressesAsync)
            .AllowScoped()
            .ProducesProblem(400)
            .WithSummary("The cached IP addresses of running guests. Repeat the request while some are pending.");
        api.MapGet("/guests/{vmid:int}/system", GetSystemAsync)
            .AllowScoped()
            .ProducesProblem(409)
            .WithSummary("A guest's IP addresses and file systems.");
        api.MapGet("/guests/{vmid:int}/pending", GetPendingAsync)
            .AllowScoped()
            .ProducesProblem(403)
            .ProducesProblem(409)
            .ProducesProblem(502)
            .WithSummary("A guest's notes and settings, with the changes that apply at its next start.");
    }

    internal static PendingGuestConfig ToPendingConfig(IReadOnlyList<PendingValue> rows)
    {
        var notes = rows.FirstOrDefault(row => row.Key == "description");
        return new(
            ToText(notes?.Pending ?? notes?.Value)?.Trim() is { Length: > 0 } text ? text : null,
            [
                .. rows.Where(row => row.Key is not ("digest" or "description"))
                    .OrderBy(row => row.Key, StringComparer.Ordinal)
                    .Select(row => new PendingConfigEntry(
                        row.Key,
                        LookupRedaction.MaskPassword(row.Key, ToText(row.Value)),
                        LookupRedaction.MaskPassword(row.Key, ToText(row.Pending)),
                        row.Delete > 0
                    )),
            ]
        );
    }

    private static async Task<Results<Ok<GuestAddressList>, ProblemHttpResult>> GetAddressesAsync(
        string key,
        string? vmids,
        LiveClusters clusters,
        GuestAddressCache addresses,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var selected = vmids is null ? null : ParseVmids(vmids);
        if (vmids is not null && selected is null)
        {
            return ApiError
                .BadRequest("VMIDS_INVALID", $"vmids must be at most {MaxVmids} guest IDs, separated by commas.")
                .ToProblem();
        }

        return TypedResults.Ok(await addresses.GetAsync(cluster, selected, cancellationToken));
    }

    private static async Task<Results<Ok<GuestSystemInfo>, ProblemHttpResult>> GetSystemAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        ClusterReaders readers,
        GuestSystemReader reader,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        return LookupApi.ToHttpResult(
            await readers
                .For(cluster, CallerScope.Current)
                .ReusingFailures()
                .ReadAsync(SystemCacheDuration, client => reader.ReadAsync(cluster, client, guest), cancellationToken)
        );
    }

    private static async Task<Results<Ok<PendingGuestConfig>, ProblemHttpResult>> GetPendingAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        ClusterReaders readers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        var type = guest.GetApiType();
        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                ConfigCacheDuration,
                async client =>
                    ToPendingConfig(await client.GetPendingAsync(guest.Node, type, vmid, cancellationToken)),
                cancellationToken
            );
        return LookupApi.ToHttpResult(LookupRedaction.Apply(result, user));
    }

    /// <summary>Returns null if the list is invalid or too long.</summary>
    private static HashSet<int>? ParseVmids(string list)
    {
        HashSet<int> vmids = [];
        foreach (var item in list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            if (!int.TryParse(item, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid))
            {
                return null;
            }

            vmids.Add(vmid);
        }

        return vmids.Count <= MaxVmids ? vmids : null;
    }

    private static string? ToText(JsonElement? value) =>
        value is { ValueKind: not JsonValueKind.Null } element ? element.ToString() : null;
}

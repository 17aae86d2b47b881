using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Permissions = System.Collections.Generic.IReadOnlyDictionary<
    string,
    System.Collections.Generic.IReadOnlyDictionary<string, bool>
>;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>The endpoints with which an administrator lets Jarvis change families of Proxmox settings.</summary>
internal static class SettingFamiliesApi
{
    private const int MaxBodyBytes = 1024;

    public static void MapSettingFamiliesApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/clusters/{key}/setting-families")
            .WithTags("Cluster")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(new StorageErrorFilter("the allowed changes"))
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        api.MapGet("", ListAsync)
            .ProducesProblem(404)
            .WithSummary("Lists the families of settings that Jarvis can change, and the privileges that they need.");
        api.MapPut("", SaveAsync)
            .RequireRecentSignIn()
            .ProducesProblem(404)
            .WithSummary("Turns a family of settings on or off. It grants no privilege.");
    }

    private static async Task<Results<Ok<SettingFamilyList>, ProblemHttpResult>> ListAsync(
        string key,
        LiveClusters clusters,
        SettingFamilies families,
        ClusterReaders readers,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        // Not cached, because a user may just have run the commands.
        var permissions = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(ReadPolicy.Uncached, client => client.GetPermissionsAsync(cancellationToken), cancellationToken);
        var version = PrivilegeCatalog.ParseMajorVersion(cluster.Current.View.Header.Version);
        List<SettingFamilyView> views = [];
        foreach (var family in Enum.GetValues<SettingFamily>())
        {
            var isEnabled = await families.IsEnabledAsync(cluster, family, cancellationToken);
            views.Add(CreateView(family, isEnabled, version, permissions.Value, readers.GetTokenId(cluster)));
        }

        return TypedResults.Ok(new SettingFamilyList(views, permissions.Error?.Detail));
    }

    internal static SettingFamilyView CreateView(
        SettingFamily family,
        bool isEnabled,
        int? majorVersion,
        Permissions? permissions,
        string tokenId
    )
    {
        var needed = PrivilegeCatalog.GetFamilyPrivileges(family, majorVersion);
        var action = new ActionRequirements(
            family.ToString(),
            [.. needed.Select(need => new PrivilegeRequirement(need.Path, [need.Privilege]))]
        );
        var none = new Dictionary<string, IReadOnlyDictionary<string, bool>>();
        var denied = DeniedActionFinder.Check(action, permissions ?? none, tokenId);
        var access = (needed.Count, permissions, denied) switch
        {
            (0, _, _) => SettingAccess.Unsupported,
            (_, null, _) => SettingAccess.Unknown,
            (_, _, null) => SettingAccess.Granted,
            _ => SettingAccess.Missing,
        };
        List<string> privileges = [.. needed.Select(need => need.Privilege)];
        return new(family, SettingFamilies.GetTitle(family), isEnabled, access)
        {
            Privileges = denied is null ? privileges : [.. denied.Missing.Select(missing => missing.Privilege)],
            Risks = [.. PrivilegeCatalog.ListRisks(denied?.Missing.Select(missing => missing.Privilege) ?? privileges)],
            Commands = denied?.Commands ?? [],
        };
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> SaveAsync(
        string key,
        SettingFamilyRequest request,
        CurrentUser user,
        LiveClusters clusters,
        SettingFamilies families,
        EventLog events,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        await families.SaveAsync(key, request.Family, request.Enabled, cancellationToken);
        var verb = request.Enabled ? "allowed" : "no longer allows";
        var title = SettingFamilies.GetTitle(request.Family).ToLowerInvariant();
        events.TryPost(
            new()
            {
                Type = "cluster.changed",
                Severity = Severity.Info,
                Source = Source.User,
                Actor = user.Name,
                Cluster = key,
                Summary = $"{user.Name} {verb} Jarvis to change {title} in {cluster.Entry.Name}.",
            }
        );
        return TypedResults.NoContent();
    }
}

/// <summary>Whether the API token has the privileges of a family of settings.</summary>
internal enum SettingAccess
{
    Granted,
    Missing,
    Unknown,

    /// <summary>This version of Proxmox VE has no such settings.</summary>
    Unsupported,
}

internal sealed record SettingFamilyView(SettingFamily Family, string Title, bool Enabled, SettingAccess Access)
{
    /// <summary>The privileges that the API token lacks, or else all that the family needs.</summary>
    public required IReadOnlyList<string> Privileges { get; init; }

    /// <summary>What else these privileges allow.</summary>
    public required IReadOnlyList<string> Risks { get; init; }

    /// <summary>The commands that grant them, to run as root on a node. Empty if the token has them.</summary>
    public required IReadOnlyList<string> Commands { get; init; }
}

/// <summary><c>Error</c> says why the API token's privileges are unknown.</summary>
internal sealed record SettingFamilyList(IReadOnlyList<SettingFamilyView> Families, string? Error);

internal sealed record SettingFamilyRequest
{
    public required SettingFamily Family { get; init; }

    public required bool Enabled { get; init; }
}

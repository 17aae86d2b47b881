using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;
using static Jarvis.Monitoring.Problems.AuditCheck;

namespace Jarvis.Monitoring.Problems;

/// <summary>Checks of a node's package repositories and subscription.</summary>
internal sealed class RepositoryChecks : IAuditCheckSet
{
    public IReadOnlyList<AuditCheck> All =>
        [
            ForNodes("repository-needs-subscription", c =>
                When(
                    Read(c).Enabled.Any(entry => entry.Repository.NeedsSubscription)
                        && GetSubscription(c) is "notfound",
                    "subscription",
                    "none"
                )
            ),
            ForNodes("repository-missing", c => FindMissingPve(Read(c))),
            ForNodes("repository-missing-ceph", c => FindMissingCeph(Read(c))),
            ForNodes("repository-test", c =>
                from entry in Read(c).Enabled.DistinctBy(entry => entry.Handle)
                where entry.Repository.Channel is ProxmoxRepository.Test
                select new Evidence($"{entry.Handle} repository", "enabled") { Item = new(entry.Handle) }
            ),
            ForNodes("repository-errors", c =>
                c.Read(AuditSource.Repositories)["errors"]
                    .Items.Select(e => new Evidence(e["path"].Text, "cannot be parsed"))
            ),
            ForNodes("subscription-invalid", c =>
                When(GetSubscription(c) is "invalid" or "expired" or "suspended", "status", GetSubscription(c))
            ),
        ];

    /// <summary>Returns the nodes whose repositories could be read, and supply all updates.</summary>
    public static IEnumerable<string> FindSuppliedNodes(AuditFacts facts) =>
        from node in facts.Nodes
        let context = new AuditContext(facts, node.Name)
        where Read(context).FindProblem() is null && !context.IsIncomplete
        select (string)node.Ref;

    private static string GetSubscription(AuditContext context) =>
        context.Read(AuditSource.Subscription)["status"].Text;

    private static string GetChannel(NodeRepositories repositories) =>
        repositories.HasSubscription ? ProxmoxRepository.Enterprise : ProxmoxRepository.NoSubscription;

    private static List<Evidence> FindMissingPve(NodeRepositories repositories) =>
        FindMissing(repositories, "Proxmox VE", [.. repositories.ForPve], GetChannel(repositories));

    private static List<Evidence> FindMissingCeph(NodeRepositories repositories) =>
        repositories.CephVersion is { } version
            ? FindMissing(
                repositories,
                $"Ceph {version}",
                [.. repositories.ForCeph],
                repositories.FindCephHandle(GetChannel(repositories))
            )
            : [];

    /// <summary>A repository that only lacks a subscription has recommendations of its own.</summary>
    private static List<Evidence> FindMissing(
        NodeRepositories repositories,
        string product,
        List<RepositoryEntry> enabled,
        string? handleToAdd
    )
    {
        if (enabled.Exists(entry => entry.Fit is RepositoryFit.Fits))
        {
            return [];
        }

        var state = enabled.Count == 0 ? "none enabled" : repositories.DescribeMisfit(enabled[0]);
        // The channel selects the button. Without one there is none.
        var item = handleToAdd is null ? null : new AlertItem(GetChannel(repositories)) { Value = handleToAdd };
        return [new($"{product} repositories", state) { Item = item }];
    }

    private static NodeRepositories Read(AuditContext context)
    {
        var response = context.Read(AuditSource.Repositories);
        var repositories = new AptRepositories
        {
            Digest = response["digest"].Text,
            Files = [.. response["files"].Items.Select(ToFile)],
            Errors = [.. response["errors"].Items.Select(error => new AptSourceError { Path = error["path"].Text })],
            StandardRepositories =
            [
                .. response["standard-repos"]
                    .Items.Select(r => new AptStandardRepository { Handle = r["handle"].Text }),
            ],
        };
        return new(repositories, [.. context.List(AuditSource.Packages).Select(ToPackage)], GetSubscription(context));
    }

    private static AptSourceFile ToFile(ApiValue file) =>
        new() { Path = file["path"].Text, Repositories = [.. file["repositories"].Items.Select(ToEntry)] };

    private static AptSourceEntry ToEntry(ApiValue entry) =>
        new()
        {
            Types = ToTexts(entry["Types"]),
            Uris = ToTexts(entry["URIs"]),
            Suites = ToTexts(entry["Suites"]),
            Components = ToTexts(entry["Components"]),
            Enabled = entry["Enabled"].IsOn,
        };

    private static AptPackage ToPackage(ApiValue package) =>
        new()
        {
            Package = package["Package"].Text,
            OldVersion = package["OldVersion"].Text,
            CurrentState = package["CurrentState"].Text,
        };

    private static List<string> ToTexts(ApiValue list) => [.. list.Items.Select(item => item.Text)];
}

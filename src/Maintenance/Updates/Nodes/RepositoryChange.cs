using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The handles of the repositories that a call enables and disables, and the repositories that result.</summary>
internal sealed record RepositoryChange(List<string> Enable, List<string> Disable, NodeRepositories After)
{
    private const int MaxPathLength = 200;

    /// <summary>Without <paramref name="enable"/> and <paramref name="disable"/>, switches to no-subscription.</summary>
    /// <exception cref="WrongStateException">The change is not possible, or not needed.</exception>
    public static RepositoryChange Create(
        string node,
        NodeRepositories repositories,
        IReadOnlyList<string>? enable,
        IReadOnlyList<string>? disable
    )
    {
        if (repositories.InvalidFile is { } file)
        {
            throw new WrongStateException(
                $"Cannot change the repositories of {node}: {PlainText.Shown(file, MaxPathLength)} is invalid. Correct that file first."
            );
        }

        if (enable is null && disable is null)
        {
            (enable, disable) = SelectNoSubscription(node, repositories);
        }

        enable ??= [];
        disable ??= [];
        if (enable.Concat(disable).Except(repositories.KnownHandles).FirstOrDefault() is { } unknown)
        {
            throw StateErrors.Permanent(
                $"{node} has no repository {PlainText.Shown(unknown, 60)}. Available: {PlanText.FormatList(repositories.KnownHandles)}."
            );
        }

        if (enable.Intersect(disable).FirstOrDefault() is { } both)
        {
            throw StateErrors.Permanent($"Cannot both enable and disable {both}.", "disable");
        }

        List<string> toEnable = [.. enable.Except(repositories.EnabledHandles)];
        List<string> toDisable = [.. disable.SelectMany(handle => FindEnabled(repositories, handle)).Except(enable)];
        if (toEnable.Count + toDisable.Count == 0)
        {
            throw StateErrors.AlreadyDone($"{node} already uses these repositories.");
        }

        RequireOwnEntries(node, repositories, toEnable, toDisable);
        return new(toEnable, toDisable, repositories.Apply(toEnable, toDisable));
    }

    /// <summary>A standard handle that is not enabled stands for its entries that do not fit the node.</summary>
    private static IEnumerable<string> FindEnabled(NodeRepositories repositories, string handle) =>
        repositories.EnabledHandles.Contains(handle)
            ? [handle]
            : repositories
                .Enabled.Where(entry => entry.Fit is not RepositoryFit.Fits && entry.Repository.Handle == handle)
                .Select(entry => entry.Handle);

    /// <summary>Proxmox's API enables and disables only whole lines and stanzas.</summary>
    private static void RequireOwnEntries(
        string node,
        NodeRepositories repositories,
        List<string> enable,
        List<string> disable
    )
    {
        var unavailable = enable
            .Except(repositories.StandardHandles)
            .Where(handle => repositories.FindEntryToEnable(handle) is null)
            .ToList();
        var shared = repositories.Entries.FirstOrDefault(entry =>
            entry.IsShared && (entry.IsEnabled ? disable : unavailable).Contains(entry.Handle)
        );
        if (shared is not null)
        {
            throw new WrongStateException(
                $"Cannot change {shared.Handle} on {node}: its entry in {PlainText.Shown(shared.Path, MaxPathLength)} "
                    + "also lists other repositories. Edit that file on the node."
            );
        }
    }

    private static (List<string> Enable, List<string> Disable) SelectNoSubscription(
        string node,
        NodeRepositories repositories
    )
    {
        if (repositories.HasSubscription)
        {
            throw StateErrors.Permanent(
                $"{node} has an active subscription, so it should keep the enterprise repository."
            );
        }

        // Debian's repositories may be those of the later release too, and mixing the two removes Proxmox VE.
        if (repositories.Enabled.FirstOrDefault(entry => entry.Fit is RepositoryFit.LaterRelease) is { } later)
        {
            throw new WrongStateException(
                $"Cannot switch the repositories of {node}: {later.Repository.Handle} is {repositories.DescribeMisfit(later)}. "
                    + "Finish the major upgrade, or correct the repositories on the node."
            );
        }

        List<string> disable =
        [
            .. from entry in repositories.Enabled
            where entry.Fit is not RepositoryFit.Fits || entry.Repository.NeedsSubscription
            select entry.Handle,
        ];
        // A node with Ceph must stay on its Ceph release.
        var ceph = repositories.Apply([], disable).LacksCephUpdates
            ? repositories.FindCephHandle(ProxmoxRepository.NoSubscription)
            : null;
        return (ceph is null ? [ProxmoxRepository.NoSubscription] : [ProxmoxRepository.NoSubscription, ceph], disable);
    }
}

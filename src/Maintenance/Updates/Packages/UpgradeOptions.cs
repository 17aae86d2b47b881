using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Selects the packages of an upgrade.</summary>
internal sealed record UpgradeOptions(bool SecurityOnly = false, bool SkipFailedRepositories = false)
{
    public const string SecurityOnlyDescription = "install only security updates";
    public const string RefreshDescription = "refresh the package lists first";
    public const string SkipFailedRepositoriesDescription = "continue without third-party repositories that fail";

    /// <summary>Whether the package lists are refreshed first. Only a refresh shows which repositories fail.</summary>
    public bool Refresh
    {
        get => field || SkipFailedRepositories;
        init;
    }

    /// <summary>Off if the approval is given before the list of packages is known.</summary>
    public bool AllowRemoval { get; init; } = true;

    /// <summary>The sentences that a plan needs about these options.</summary>
    public IEnumerable<PlanWarning> Describe()
    {
        if (SecurityOnly)
        {
            yield return PlanWarning.Note("Only security updates and their dependencies will be installed.");
        }

        if (SkipFailedRepositories)
        {
            yield return PlanWarning.Note(
                "A third-party repository that cannot be refreshed will be skipped, with its updates."
            );
        }
    }
}

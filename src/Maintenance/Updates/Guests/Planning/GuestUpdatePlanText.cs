using Jarvis.Maintenance.Apps;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The sentences of a guest update's plan.</summary>
internal static class GuestUpdatePlanText
{
    private const int MaxListedNames = 20;

    public static string Summarize(GuestUpdateRequest request, List<GuestUpdateCandidate> planned)
    {
        var backups = planned.Count(c => c.BackupStorage is not null);
        string?[] actions =
        [
            backups switch
            {
                0 => "create a snapshot",
                _ when backups == planned.Count => "create a backup",
                _ => "create a snapshot or backup",
            },
            (request.Packages, request.Options.SecurityOnly) switch
            {
                (true, true) => "install the security updates",
                (true, false) => "update all packages",
                _ => null,
            },
            request.App is null ? null : $"update the app {request.App}",
            request.App is null && request.Compose ? "update the Compose services" : null,
            request.App is null && request.CommunityScript ? "run the community script's update" : null,
            (request.Packages, request.Reboot) switch
            {
                (true, true) => "reboot if needed",
                (true, false) => "do not reboot",
                _ => null,
            },
        ];
        return $"{GetHeadline(planned)}: {string.Join(", ", actions.OfType<string>())}, and verify the result.";
    }

    public static string GetHeadline(List<GuestUpdateCandidate> planned) =>
        planned is [var only] ? $"Update {only.Handle.DisplayName}" : $"Update {planned.Count} guests, one at a time";

    public static IEnumerable<Change> ListChanges(GuestUpdateRequest request, List<GuestUpdateCandidate> planned)
    {
        var isOnlyGuest = planned.Count == 1;
        foreach (var candidate in planned)
        {
            var outcome = RollbackPlanText.CanRollBack(request, candidate)
                ? "updated, or rolled back if something stops working"
                : "updated and verified, without automatic rollback";
            yield return new(candidate.Handle.DisplayName, null, outcome) { IsDetail = isOnlyGuest };
        }

        var projects = isOnlyGuest ? planned[0].Selection?.Projects : null;
        foreach (var change in (projects ?? []).SelectMany(p => p.Pullable).Select(DescribeImageChange).Distinct())
        {
            yield return change;
        }
    }

    /// <summary>What the package managers, Compose and the community scripts will do.</summary>
    public static IEnumerable<PlanWarning> DescribePrograms(
        GuestUpdateRequest request,
        List<GuestUpdateCandidate> planned
    )
    {
        var namesScript = planned.Exists(c => c.Selection?.Script is not null);
        // The run selects the apps again, and a schedule can later match other guests.
        if (request.CommunityScript || (namesScript && !request.IsScheduled))
        {
            yield return "The community script is downloaded from the internet when the update starts, and runs as root. "
                + "Jarvis cannot check its content.";
        }
        else if (namesScript)
        {
            yield return "A scheduled run does not start the app's community script. Turn on Community script.";
        }

        if (
            planned.Exists(c =>
                c.Selection?.Projects.Count > 0 || (c.Selection is null && (request.Compose || request.App is not null))
            )
        )
        {
            yield return PlanWarning.Note(
                "Compose recreates the running services that have a newer image, and those that use their network. "
                    + "Old images are kept."
            );
        }

        if (!request.Packages)
        {
            yield break;
        }

        if (planned.Exists(c => c.Report?.Containers.Any() is not false))
        {
            yield return PlanWarning.Note(
                "After a restart, Jarvis starts the containers that ran before, except jobs."
            );
        }

        foreach (var manager in planned.Select(c => c.System?.OtherManager?.Name).Distinct(StringComparer.Ordinal))
        {
            yield return PlanWarning.Note(
                manager is null
                    ? "apt installs the updates that are available at run time and removes no package. Services that use them will restart."
                    : $"{manager} installs the updates that are available at run time, and removes the packages that they replace."
            );
        }
    }

    public static IEnumerable<PlanWarning> DescribeGuest(GuestUpdateRequest request, GuestUpdateCandidate candidate)
    {
        var name = candidate.Name;
        foreach (
            var warning in RollbackPlanText
                .DescribeGuest(request, candidate)
                .Concat(DescribeProjects(request, candidate))
        )
        {
            yield return warning;
        }

        foreach (var refusal in candidate.Selection?.Refusals ?? [])
        {
            yield return $"Left out in {name}: {refusal}";
        }

        yield return DescribeComparison(candidate);
        var containers = candidate
            .Report?.Containers.Where(c => c.Status is "running")
            .Select(c => UpdateText.ShowName(c.Name));
        if (containers?.ToList() is { Count: > 0 } names)
        {
            yield return new(
                $"A rollback of {name} also discards the new data of all its containers: "
                    + $"{NameList.Format(names, MaxListedNames)}.",
                WarningSeverity.DataLoss
            );
        }

        List<string> uncovered = [.. candidate.Uncovered, .. candidate.System?.SharedMounts ?? []];
        if (uncovered.Count > 0)
        {
            var subject = candidate.BackupStorage is null ? "A rollback" : "The backup";
            yield return $"{subject} of {name} does not cover: {NameList.Format(uncovered, MaxListedNames)}.";
        }

        if (candidate.System is null)
        {
            yield return $"Could not read the mounts inside {name}. A rollback does not cover network shares.";
        }
    }

    public static IEnumerable<PlanWarning> DescribeRetention(List<GuestUpdateCandidate> planned)
    {
        var backups = planned.Count(c => c.BackupStorage is not null);
        yield return RestorePointRule.Describe(backups == 0 ? "snapshot" : "snapshot or backup");
        if (backups > 0)
        {
            yield return PlanWarning.Note(
                "The backup is protected: it prunes no other backup, and no backup job removes it. It does not expire "
                    + "while it is the guest's only backup."
            );
        }
    }

    private static IEnumerable<PlanWarning> DescribeProjects(GuestUpdateRequest request, GuestUpdateCandidate candidate)
    {
        foreach (var project in candidate.Selection?.Projects ?? [])
        {
            var services = NameList.Format(
                [.. project.Pullable.Select(DescribeVersion).Distinct().Order(StringComparer.Ordinal)],
                MaxListedNames
            );
            yield return PlanWarning.Note($"In {candidate.Name}, Jarvis updates {services} of {project.Describe()}.");
            if (
                ComposeProject.GetServices(project.AddNetworkUsers(project.Pullable).Except(project.Pullable)) is
                { Length: > 0 } users
            )
            {
                yield return new(
                    $"Jarvis also recreates the services that use the network of an updated one: {NameList.Format(users, MaxListedNames)}."
                )
                {
                    Cause = CauseCode.Dependents,
                };
            }

            foreach (var warning in project.Pullable.Select(DescribeDatabase).OfType<PlanWarning>().Distinct())
            {
                yield return warning;
            }
        }

        if (candidate is { Selection.Projects.Count: > 0, IsConfigCompared: false })
        {
            yield return PlanWarning.Note(
                $"The Compose files in {candidate.Name} could not be compared in time. The update stops if they have changed."
            );
        }

        if (ComposeProject.GetServices(candidate.Reconfigured) is { Length: > 0 } changed)
        {
            var difference =
                $"In {candidate.Name}, the Compose files or variables of {NameList.Format(changed, MaxListedNames)} differ "
                + "from what is running";
            yield return request.IsScheduled
                ? new($"{difference}. A scheduled run stops there, so apply them first.")
                : PlanWarning.DataLoss(
                    $"{difference}, and the update applies them. If a variable was set only in a shell or a unit, the "
                        + "app can start on an empty folder."
                );
        }
    }

    /// <summary>A registry reports only the digest of a tag, so the new version is known only after the pull.</summary>
    private static Change DescribeImageChange(GuestContainer container) =>
        new(
            container.Compose!.Service,
            container.Version is { } version ? UpdateText.ShowName(version) : null,
            $"newest {UpdateText.ShowName(container.Image.Split('/')[^1])}"
        );

    /// <summary>Returns "db (postgres:16, version 16.4)".</summary>
    private static string DescribeVersion(GuestContainer container)
    {
        var image = container.Image.Split('/')[^1];
        var hasOwnVersion =
            container.Version != ImageReference.Parse(container.Image).Tag && container.Version is not null;
        var version = hasOwnVersion ? $", version {UpdateText.ShowName(container.Version!)}" : "";
        return $"{container.Compose!.Service} ({UpdateText.ShowName(image)}{version})";
    }

    private static PlanWarning? DescribeDatabase(GuestContainer container)
    {
        if (!ComposeProject.IsDatabase(container))
        {
            return null;
        }

        var service = container.Compose!.Service;
        return !ComposeProject.IsUnversionedDatabase(container)
            ? new PlanWarning($"{service} is a database. Its clients lose their connections while it is replaced.")
            : PlanWarning.DataLoss(
                $"{service} is a database, and its tag has no version. The update can install a new major version, which may "
                    + "not open the data or may convert it permanently. Put the major version in the tag first."
            );
    }

    private static PlanWarning DescribeComparison(GuestUpdateCandidate candidate)
    {
        var checks =
            candidate.Checks == 0
                ? ""
                : $" Its {Plural.Format(candidate.Checks, "service check")} must pass before and after.";
        if (candidate.Report is not { } report)
        {
            return PlanWarning.Note(
                $"Jarvis compares the running services, containers and listening ports of {candidate.Name} before and "
                    + $"after the update.{checks}"
            );
        }

        var baseline = GuestBaseline.Create(report, report);
        var compared =
            baseline.Items.Count > 0
                ? $"Jarvis compares these in {candidate.Name} before and after the update: {GuestBaseline.Describe(baseline.Items)}."
                : $"No service, container or port was found to compare in {candidate.Name}.";
        var cannotVerify = candidate.Checks == 0 && (baseline.Items.Count == 0 || baseline.Gaps.Count > 0);
        var text = UpdateText.JoinSentences([
            compared + checks,
            .. baseline.Gaps,
            cannotVerify ? "The update will be reported as not verified." : null,
        ]);
        return new(text, cannotVerify || baseline.Gaps.Count > 0 ? WarningSeverity.Warning : WarningSeverity.Note);
    }
}

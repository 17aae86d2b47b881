using Jarvis.Safety;
using Jarvis.Server.Automation.GuestUpdates.Comparison;
using Jarvis.Server.Automation.GuestUpdates.Parts;
using Jarvis.Server.Automation.GuestUpdates.RestorePoints;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Automation.GuestUpdates.Planning;

/// <summary>The sentences of a guest update's plan.</summary>
internal static class GuestUpdatePlanText
{
    private const int MaxListedNames = 20;

    public static string Summarize(GuestUpdateRequest request, List<GuestUpdateCandidate> planned)
    {
        var subject = planned is [var only] ? only.Handle.DisplayName : $"{planned.Count} guests, one at a time";
        var backups = planned.Count(c => c.BackupStorage is not null);
        string?[] actions =
        [
            "record what is running",
            backups switch
            {
                0 => "create a snapshot",
                _ when backups == planned.Count => "create a backup",
                _ => "create a snapshot or backup",
            },
            (request.Packages, request.Options.SecurityOnly) switch
            {
                (true, true) => "install the security updates",
                (true, false) => "upgrade all packages",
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
        return $"Update {subject}: {string.Join(", ", actions.OfType<string>())}, and verify the result.";
    }

    public static string DescribeChange(GuestUpdateRequest request, GuestUpdateCandidate candidate) =>
        CanRollBack(request, candidate)
            ? "updated, or rolled back if something stops working"
            : "updated and verified, without automatic rollback";

    public static IEnumerable<PlanWarning> DescribeRollback(
        GuestUpdateRequest request,
        List<GuestUpdateCandidate> planned
    )
    {
        if (!request.Rollback)
        {
            yield return "Automatic rollback is off. A manual rollback discards everything written since the snapshot.";
            yield break;
        }

        if (planned.TrueForAll(c => c.RestoreObstacle is not null))
        {
            yield break;
        }

        var restorePoint = planned.TrueForAll(c => c.BackupStorage is null) ? "snapshot" : "snapshot or backup";
        yield return PlanWarning.DataLoss(
            "If a service, container, port or service check that worked before keeps failing afterwards, Jarvis "
                + "rolls the guest back without asking again. A rollback stops the guest and discards everything written to "
                + $"its disks since the {restorePoint}."
        );
        yield return PlanWarning.Note(
            $"The services have {Plural.Format((int)request.CheckTimeout.TotalSeconds, "second")} to start. "
                + "Allow more time if an app migrates its database, because a longer start counts as a failure."
        );
        if (request.ScheduledRollback.Count > 0)
        {
            var cluster = planned[0].Handle.Cluster.Current;
            var names = request.ScheduledRollback.Select(id => ResourceRef.Guest(id.Value).Describe(cluster));
            yield return PlanWarning.Note($"A scheduled run rolls back only these guests: {string.Join(", ", names)}.");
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
        if (namesScript || request.CommunityScript)
        {
            yield return "The community script is downloaded from the internet when the update starts, and runs as root. "
                + "Jarvis cannot check its content.";
        }

        if (namesScript && !request.CommunityScript)
        {
            yield return PlanWarning.Note("A scheduled run starts the script only if Community script is turned on.");
        }

        if (
            planned.Exists(c =>
                c.Selection?.Projects.Count > 0 || (c.Selection is null && (request.Compose || request.App is not null))
            )
        )
        {
            yield return "Compose pulls the images of the running services. If one is newer, it creates the services again "
                + "from their files, with any edits since, and starts what they depend on. Old images are kept.";
        }

        if (!request.Packages)
        {
            yield break;
        }

        foreach (var manager in planned.Select(c => c.System?.OtherManager?.Name).Distinct(StringComparer.Ordinal))
        {
            yield return manager is null
                ? "apt installs the updates that are available at run time and removes no package. Services that use them will restart."
                : $"{manager} installs the updates that are available at run time, and removes the packages that they replace.";
        }
    }

    public static IEnumerable<PlanWarning> DescribeGuest(GuestUpdateRequest request, GuestUpdateCandidate candidate)
    {
        var name = candidate.Name;
        foreach (var project in candidate.Selection?.Projects ?? [])
        {
            var services = NameList.Format(ComposeProject.GetServices(project.Pullable), MaxListedNames);
            yield return PlanWarning.Note($"In {name}, Jarvis updates {services} of {project.Describe()}.");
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
                CanRollBack(request, candidate) ? WarningSeverity.DataLoss : WarningSeverity.Warning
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

    public static IEnumerable<PlanWarning> DescribeRetention(
        GuestUpdateRequest request,
        List<GuestUpdateCandidate> planned,
        string retention
    )
    {
        if (planned.Exists(c => c.BackupStorage is null))
        {
            yield return PlanWarning.Note(
                request.DeleteSnapshot
                    ? $"The snapshot is deleted once the update is verified. After any other result, it is kept {retention}."
                    : $"The snapshot is kept {retention}."
            );
        }

        if (planned.Exists(c => c.BackupStorage is not null))
        {
            yield return PlanWarning.Note(
                "The backup is protected: it prunes no other backup, and no retention removes it. "
                    + (
                        request.DeleteSnapshot
                            ? "It is deleted once the update is verified."
                            : "It is kept until you delete it."
                    )
                    + $" A guest that has {GuestUpdateBackups.MaxKeptBackups} of these backups on the storage is not updated."
            );
        }
    }

    private static bool CanRollBack(GuestUpdateRequest request, GuestUpdateCandidate candidate) =>
        request.Rollback && candidate.RestoreObstacle is null;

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

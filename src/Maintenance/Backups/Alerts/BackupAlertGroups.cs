using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Gives the overdue, damaged or undecryptable backups of several guests on one storage a common parent.</summary>
internal sealed class BackupAlertGroups(ClusterView view)
{
    public const int MaxNames = 3;

    /// <summary>
    /// Gives a parent the highest severity of its members' overdue backups, and names the oldest. A date is used
    /// because an age would update the alert every day.
    /// </summary>
    public static AlertCondition AddOverdue(AlertCondition parent, IReadOnlyList<AlertCondition> overdue)
    {
        var raised = parent with { Severity = overdue.Append(parent).Max(condition => condition.Severity) };
        var oldest = overdue
            .SelectMany(condition => condition.Evidence)
            .Where(evidence => evidence.Kind is EvidenceKind.LastBackup)
            .MinBy(evidence => evidence.At);
        if (oldest?.At is not { } at)
        {
            return raised;
        }

        return raised with
        {
            LiveSummary = $"{parent.LiveSummary} The oldest last backup is from {Timestamps.Format(at)}.",
            Evidence = [.. parent.Evidence, oldest with { Label = "oldest last backup", Kind = EvidenceKind.Fact }],
        };
    }

    /// <summary>Returns the guests' conditions, each group after its parent. A parent has the kind of its members.</summary>
    public IEnumerable<AlertCondition> Group(IEnumerable<AlertCondition> conditions)
    {
        foreach (var group in conditions.GroupBy(GetGroupKey))
        {
            var members = group.ToList();
            var (kind, storageName, storageId) = group.Key;
            AlertCondition? parent = null;
            if (members.Count > 1 && storageId is not null)
            {
                parent = CreateParent(kind, view.Storages.First(storage => storage.Id == storageId), members);
                yield return parent;
            }
            else if (storageName is not null)
            {
                // A storage that is not listed, such as a disabled one, cannot have an alert. The worst guest is the parent.
                parent = members.MaxBy(member => member.Severity);
            }

            foreach (var member in members)
            {
                yield return member with
                {
                    Parent = member.Key == parent?.Key ? null : parent?.Key,
                };
            }
        }
    }

    private static AlertCondition CreateParent(string kind, StorageView storage, List<AlertCondition> members)
    {
        var names = LiveText.FormatList(members.ConvertAll(member => member.GetLiveName()), MaxNames);
        var severity = members.Max(member => member.Severity);
        AlertCondition Create(LiveText summary, params Evidence[] evidence) =>
            new(kind, storage.Ref, storage.Node, storage.Name, severity, summary, evidence)
            {
                Facts = AlertFacts.Write(new BackupStorageFacts(storage.Name)),
            };

        return kind switch
        {
            AlertKinds.BackupOverdue => AddOverdue(
                Create(
                    $"The backups of {names} on {storage.Name} are overdue.",
                    Evidence.ForAdvice("Check that the backup job is enabled and runs, then run it.")
                ),
                members
            ),
            BackupDamageCheck.VerificationKind => Create(
                $"Backups of {names} on {storage.Name} failed verification.",
                Evidence.ForAdvice("Check the disks of the backup server, then back up the guests.")
            ),
            _ => Create(
                BackupDamageCheck.DescribeMissingKey(names, storage.Name),
                Evidence.ForAdvice(BackupDamageCheck.KeyAdvice)
            ),
        };
    }

    /// <summary>The ID tells the local storages of different nodes apart.</summary>
    private (string Kind, string? StorageName, string? StorageId) GetGroupKey(AlertCondition member)
    {
        var name = member.GetFacts<BackupStorageFacts>()?.Storage;
        return (member.Kind, name, BackupStorageRules.Find(view, name, member.Node ?? "")?.Id);
    }
}

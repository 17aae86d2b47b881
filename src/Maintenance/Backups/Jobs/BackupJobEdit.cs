using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The requested settings of a backup job. Null keeps a setting, and empty text removes it.</summary>
internal sealed partial record BackupJobEdit(
    StorageId? Storage = null,
    string? Schedule = null,
    IReadOnlyList<VmId>? Guests = null,
    string? Pool = null,
    IReadOnlyList<VmId>? AllExcept = null,
    string? Node = null,
    BackupMode? Mode = null,
    string? Retention = null,
    string? Comment = null,
    bool? Enabled = null
)
{
    /// <exception cref="WrongStateException">A setting is invalid, or names something that does not exist.</exception>
    public BackupJobSettings ApplyTo(BackupJobSettings job, ClusterView view)
    {
        Validate(view);
        var result = ApplySelection(job, view)
            .With("storage", Storage?.Value)
            .With("schedule", ReadSchedule())
            .With("node", Node)
            .With("mode", Mode?.ToString().ToLowerInvariant())
            .With("prune-backups", Retention)
            .With("comment", Comment?.Trim());
        Require(
            result.All || (result["pool"] ?? result["vmid"]) is not null,
            "guests",
            "A backup job needs guests, a pool or all_except."
        );
        return Enabled is { } enabled ? result.With("enabled", enabled ? "1" : "0") : result;
    }

    /// <summary>Adds guests to a job's list, or removes them from its exclusions.</summary>
    /// <exception cref="WrongStateException">The job cannot select one of the guests.</exception>
    public static BackupJobSettings AddGuests(BackupJobSettings job, IReadOnlyList<GuestView> guests)
    {
        Require(
            job["pool"] is null,
            "job",
            $"The job backs up pool {job["pool"]}. Add the guest to that pool in Proxmox, or choose another job."
        );
        foreach (var guest in guests)
        {
            Require(
                job["node"] is null || job["node"] == guest.Node,
                "job",
                $"The job runs only on {job["node"]}, but {guest.Name} is on {guest.Node}. Choose another job."
            );
        }

        var vmids = guests.Select(guest => guest.Vmid);
        return job.All ? job.WithAllExcept(job.Exclude.Except(vmids)) : job.WithGuests(job.Guests.Concat(vmids));
    }

    private static void Require(bool condition, string argument, string message)
    {
        if (!condition)
        {
            throw new WrongStateException(message, argument);
        }
    }

    [GeneratedRegex(
        @"\A(?:keep-all=1|(?:keep-(?:last|hourly|daily|weekly|monthly|yearly)=[0-9]{1,6}(?:,(?!\z)|\z))*)\z"
    )]
    private static partial Regex RetentionPattern();

    [GeneratedRegex(@"\A[A-Za-z0-9._-]+(?:/[A-Za-z0-9._-]+){0,2}\z")]
    private static partial Regex PoolPattern();

    private string? ReadSchedule()
    {
        try
        {
            return Schedule is null ? null : ScheduleReader.ReadCalendarEvent(Schedule);
        }
        catch (FormatException e)
        {
            throw new WrongStateException(e.Message, "schedule");
        }
    }

    private void Validate(ClusterView view)
    {
        Require(
            Storage is not { } storage
                || view.Storages.Any(s => s.Name == storage.Value && !s.Missing && s.Content.Contains("backup")),
            "storage",
            $"{view.Key} has no storage {Storage} that holds backups."
        );
        Require(
            string.IsNullOrEmpty(Node) || view.Nodes.Any(node => node.Name == Node),
            "node",
            $"{view.Key} has no node {Node}."
        );
        Require(Pool is null || PoolPattern().IsMatch(Pool), "pool", "The pool name is not valid.");
        Require(
            Retention is null || RetentionPattern().IsMatch(Retention),
            "retention",
            "The retention must look like keep-daily=7,keep-weekly=4, or be keep-all=1."
        );
        Require(Comment?.Any(char.IsControl) is not true, "comment", "The comment must be a single line.");
        Require(
            new object?[] { Guests, Pool, AllExcept }.Count(selection => selection is not null) <= 1,
            "guests",
            "Specify only one of guests, pool and all_except."
        );
    }

    private BackupJobSettings ApplySelection(BackupJobSettings job, ClusterView view)
    {
        if (Pool is not null)
        {
            return job.WithPool(Pool);
        }

        if (AllExcept is not null)
        {
            return job.WithAllExcept(AllExcept.Select(vmid => vmid.Value));
        }

        if (Guests is null)
        {
            return job;
        }

        // A job may keep the ID of a deleted guest, but it must not gain one: that would fail every run.
        var vmids = Guests.Select(vmid => vmid.Value).ToList();
        var unknown = vmids.Except(job.Guests).Except(view.Guests.Where(g => !g.Missing).Select(g => g.Vmid)).ToList();
        Require(unknown.Count == 0, "guests", $"{view.Key} has no guest {string.Join(", ", unknown.Take(10))}.");
        return job.WithGuests(vmids);
    }
}

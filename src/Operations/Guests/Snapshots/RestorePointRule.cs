using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>How the change after a restore point has ended. The numbers are stored.</summary>
internal enum ChangeOutcome
{
    /// <summary>The change is running, has failed, or has an unknown result.</summary>
    Unresolved = 0,
    Verified = 1,

    /// <summary>The change left nothing behind, because it did not start or was undone.</summary>
    Unchanged = 2,

    /// <summary>The change finished without an error, but nothing could verify it.</summary>
    Unverified = 3,
}

/// <summary>
/// Decides how long Jarvis keeps the snapshots and backups that it creates before a change. Snapshots of users and of
/// their schedules are no restore points.
/// </summary>
internal static class RestorePointRule
{
    [Limit("Restore points per guest")]
    public const int MaxPerGuest = 3;

    [Limit("Retention of the restore point of a verified change")]
    private static readonly TimeSpan VerifiedRetention = TimeSpan.FromDays(3);

    [Limit("Retention of the restore point of a change that nothing could verify")]
    private static readonly TimeSpan UnverifiedRetention = TimeSpan.FromDays(14);

    /// <summary>A later change does not compare what was already broken, so its verification alone is no proof of a repair.</summary>
    [Limit("Minimum retention of the restore point of a failed change, which expires only after a verified change")]
    private static readonly TimeSpan UnresolvedRetention = TimeSpan.FromDays(30);

    /// <summary>Whether a user may need the restore point for a repair, so that no cleanup proposes to delete it.</summary>
    public static bool IsNeeded(ManagedSnapshot point) =>
        point.Outcome is ChangeOutcome.Unresolved or ChangeOutcome.Unverified;

    /// <summary>Whether the change is running, or has failed and nothing has superseded it, which would set an expiry.</summary>
    public static bool BlocksMigration(ManagedSnapshot point) =>
        point.Outcome is ChangeOutcome.Unresolved && point.ExpiresAt is null;

    /// <summary>Returns how long a change's own restore point is kept, or null if it has no expiry.</summary>
    public static TimeSpan? GetRetention(ChangeOutcome outcome) =>
        outcome switch
        {
            ChangeOutcome.Verified or ChangeOutcome.Unchanged => VerifiedRetention,
            ChangeOutcome.Unverified => UnverifiedRetention,
            _ => null,
        };

    /// <summary>Sets the expiry of a guest's earlier restore points, oldest first, when a change ends.</summary>
    public static void Supersede(IReadOnlyList<ManagedSnapshot> earlier, ChangeOutcome outcome, DateTimeOffset now)
    {
        foreach (var point in outcome is ChangeOutcome.Verified ? earlier : [])
        {
            if (point.Outcome is not ChangeOutcome.Unresolved)
            {
                point.ExpiresAt = now;
                continue;
            }

            DateTimeOffset[] limits = [point.CreatedAt + UnresolvedRetention, now + VerifiedRetention];
            point.ExpiresAt ??= limits.Max();
        }

        // The oldest one that is needed has the guest's state before its problems began.
        var kept = earlier.Where(point => !point.HasExpired(now)).ToList();
        var first = kept.Find(point => point.Outcome is ChangeOutcome.Unresolved) ?? kept.Find(IsNeeded);
        var surplus = kept.Where(point => point != first).OrderBy(IsNeeded).Take(kept.Count + 1 - MaxPerGuest);
        foreach (var point in surplus)
        {
            point.ExpiresAt = now;
        }
    }

    /// <summary>States the rule in a plan.</summary>
    /// <param name="noun">Such as "snapshot".</param>
    public static PlanWarning Describe(string noun) =>
        PlanWarning.Note(
            $"The {noun} is deleted {FormatDays(VerifiedRetention)} after a verified change, or when the next one replaces "
                + $"it. It is kept for {FormatDays(UnverifiedRetention)} if nothing can verify the change, and after a "
                + $"failure for the repair. A guest keeps at most {MaxPerGuest} restore points."
        );

    public static string FormatDays(TimeSpan retention) => Plural.Format(retention.Days, "day");
}

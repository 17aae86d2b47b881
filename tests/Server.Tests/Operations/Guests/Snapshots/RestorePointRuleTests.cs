using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class RestorePointRuleTests
{
    private static readonly DateTimeOffset Start = new(2026, 6, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>One change a day: verified (V), not verified (N), failed (F) or rolled back (R).</summary>
    [Theory]
    [InlineData("VVVV", "3")]
    [InlineData("NRV", "2")]
    [InlineData("VN", "01")]
    [InlineData("VF", "01")]
    [InlineData("FVV", "02")]
    [InlineData("FFFFFF", "045")]
    [InlineData("NNNNNN", "045")]
    [InlineData("FFRR", "013")]
    [InlineData("NFFF", "123")]
    public void A_guest_keeps_the_restore_points_that_a_repair_needs(string changes, string kept)
    {
        var points = Play(changes);

        Assert.Equal(kept, string.Concat(points.Select(point => point.Name)));
    }

    [Theory]
    [InlineData("V", 3)]
    [InlineData("R", 3)]
    [InlineData("N", 14)]
    [InlineData("F", null)]
    [InlineData("FN", null)]
    [InlineData("FV", 30)]
    public void The_first_restore_point_expires_after(string changes, int? days) =>
        Assert.Equal(days, (Play(changes)[0].ExpiresAt - Start)?.Days);

    [Theory]
    [InlineData(GuestUpdateState.Updated, null, false, 3)]
    [InlineData(GuestUpdateState.Updated, "shop could not be compared", false, 14)]
    [InlineData(GuestUpdateState.NotVerified, "shop could not be compared", false, 14)]
    [InlineData(GuestUpdateState.NotVerified, "shop was running and is now stopped", true, null)]
    public void The_restore_point_of_a_finished_update_expires_unless_something_is_stopped(
        GuestUpdateState state,
        string? gap,
        bool hasStoppedItems,
        int? days
    )
    {
        var update = new GuestUpdate
        {
            Id = Guid.Empty,
            AuditId = "",
            Cluster = "lab",
            Vmid = 100,
            Name = "web",
            StartedAt = Start,
            State = state,
            Gap = gap,
            HasStoppedItems = hasStoppedItems,
        };

        var outcome = GuestUpdateRetention.GetOutcome(update, isRebootPending: false);

        Assert.Equal(days, RestorePointRule.GetRetention(outcome)?.Days);
    }

    [Theory]
    [InlineData("Install nginx", "jarvis-install-nginx-")]
    [InlineData("  ../$(reboot)!", "jarvis-reboot-")]
    [InlineData("設定", "jarvis-change-")]
    [InlineData("Raise the upload limit of a very long name", "jarvis-raise-the-upload-limit-of-a-")]
    public void A_snapshot_is_named_after_its_change(string title, string prefix)
    {
        var name = SafetySnapshotName.Create(title);

        Assert.Equal(prefix, name[..^4]);
        Assert.True(SnapshotName.TryParse(name, out _), name);
    }

    private static List<ManagedSnapshot> Play(string changes)
    {
        List<ManagedSnapshot> points = [];
        foreach (var (day, change) in changes.Index())
        {
            var now = Start.AddDays(day);
            var outcome = change switch
            {
                'V' => ChangeOutcome.Verified,
                'N' => ChangeOutcome.Unverified,
                'R' => ChangeOutcome.Unchanged,
                _ => ChangeOutcome.Unresolved,
            };
            RestorePointRule.Supersede(points, outcome, now);
            points.RemoveAll(point => point.HasExpired(now));
            points.Add(
                new()
                {
                    Cluster = "lab",
                    Vmid = 100,
                    Name = $"{day}",
                    SnapTime = day,
                    CreatedAt = now,
                    Outcome = outcome,
                    ExpiresAt = now + RestorePointRule.GetRetention(outcome),
                }
            );
        }

        return points;
    }
}

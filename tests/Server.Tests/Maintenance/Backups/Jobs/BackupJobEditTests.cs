using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Safety;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class BackupJobEditTests
{
    private static readonly ClusterView View = Build(Reading(0, Node("pve1"), Guest(100), Guest(101)));

    private static readonly BackupJobSettings Job = BackupJobSettings.FromJob(
        new()
        {
            Id = "nightly",
            Schedule = "02:30",
            VmId = "100",
            PruneBackups = JsonElement.Parse("""{"keep-weekly":"4","keep-daily":7}"""),
        }
    );

    [Fact]
    public void An_update_sends_only_the_changed_settings()
    {
        var update = new BackupJobEdit(Schedule: "sun 01:00", Retention: "").ApplyTo(Job, View).GetUpdate(Job);

        Assert.Equal("keep-daily=7,keep-weekly=4", Job["prune-backups"]);
        Assert.Equal(KeyValuePair.Create("schedule", "sun 01:00"), Assert.Single(update.ToForm()));
        Assert.Equal(["prune-backups"], update.Keys.Where(key => update[key].Count == 0));
    }

    [Fact]
    public void Adding_the_last_excluded_guest_keeps_all_guests_selected()
    {
        var before = BackupJobSettings.FromJob(new() { Id = "job", Exclude = "100" });

        var update = BackupJobEdit.AddGuests(before, [View.Guests[0]]).GetUpdate(before);

        Assert.Equal(KeyValuePair.Create("all", "1"), Assert.Single(update.ToForm()));
        Assert.Equal(["exclude"], update.Keys.Where(key => update[key].Count == 0));
    }

    [Fact]
    public void A_guest_cannot_be_added_to_a_job_that_would_not_select_it() =>
        Assert.All([Job.WithPool("prod"), Job.With("node", "pve2")], job =>
            Assert.Throws<WrongStateException>(() => BackupJobEdit.AddGuests(job, View.Guests))
        );

    [Fact]
    public void A_job_that_selects_no_guest_gets_a_warning()
    {
        var plan = BackupJobPlans.ForChange("Change the job.", Job, Job.WithAllExcept([100, 101]), View);

        Assert.Contains(
            "The job selects no existing guest, so it backs up nothing until one is added.",
            plan.WarningDetails.Select(w => w.Text)
        );
    }

    [Fact]
    public void An_invalid_setting_is_refused_with_its_argument()
    {
        (BackupJobEdit Edit, string Argument)[] cases =
        [
            (new(Schedule: "25:00"), "schedule"),
            (new(Schedule: ""), "schedule"),
            (new(Retention: "keep-daily=7,"), "retention"),
            (new(Retention: "keep-all=1,keep-last=2"), "retention"),
            (new(Node: "pve9"), "node"),
            (new(Comment: "two\nlines"), "comment"),
            (new(Pool: "a,b"), "pool"),
            (new(Guests: []), "guests"),
            (new(Pool: "prod", AllExcept: []), "guests"),
        ];

        Assert.All(cases, test =>
            Assert.Equal(test.Argument, Assert.Throws<WrongStateException>(() => test.Edit.ApplyTo(Job, View)).Argument)
        );
    }

    [Fact]
    public void A_plan_names_dropped_guests_and_targets_interrupted_guests()
    {
        var plan = BackupJobPlans.ForChange("Change the job.", Job, Job.WithGuests([101]).With("mode", "stop"), View);

        Assert.Contains(
            "The job will no longer back up guest-100 (100).",
            plan.WarningDetails.Select(warning => warning.Text)
        );
        Assert.Equal(new PlannedTarget(new(Kind.Guest, "101", "lab"), Effect.Interrupts), Assert.Single(plan.Touches));
    }
}

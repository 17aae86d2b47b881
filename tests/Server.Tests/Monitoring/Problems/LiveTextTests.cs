using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class LiveTextTests
{
    private static readonly GuestView Web = TrackerHarness.CreateGuest(100, "pve1") with { Name = "web" };
    private static readonly GuestView Db = TrackerHarness.CreateGuest(102, "pve1") with { Name = "db" };

    [Fact]
    public void References_follow_a_rename_and_a_move_and_quoted_text_stays()
    {
        var names = LiveText.FormatList([Web.LiveName, Db.LiveName, Web.LiveName], 2);
        LiveText text = $"Start {names} on {Web.LiveNode}: “{Web.DisplayName}” is {0.5:0.0} {Web.LiveShortName}.";
        var guests = CreateResolver(Web with { Name = "frontend", Node = "pve2" }, Db);

        var rendered = new LiveText(text.Text, text.Mentions).Render(guests);

        Assert.Equal("Start web (100), db (102) and 1 more on pve1: “web (100)” is 0.5 web.", text.Text);
        Assert.Equal("Start frontend (100), db (102) and 1 more on pve2: “web (100)” is 0.5 frontend.", rendered.Text);
        Assert.Equal(text, rendered.Render(CreateResolver(Web, Db)));
    }

    [Fact]
    public void An_unknown_guest_keeps_its_name()
    {
        LiveText text = $"{Web.LiveName} runs on {Web.LiveNode}.";

        Assert.Equal(text, text.Render(CreateResolver(Db)));
    }

    [Fact]
    public void The_references_of_another_text_are_dropped() =>
        Assert.Null(new LiveText("Shorter.", LiveText.Create($"The disk of {Web.LiveName}").Mentions).Mentions);

    [Fact]
    public void The_guest_behind_a_device_of_a_journal_error_follows_a_rename()
    {
        var cause = Evidence.ForCause("dm-7 (pve/vm-100-disk-0 of web (100)) failed with code (102).");

        var rendered = DeviceNameResolver.AddMentions(cause).Render(CreateResolver(Web with { Name = "shop" }, Db));

        Assert.Equal("dm-7 (pve/vm-100-disk-0 of shop (100)) failed with code (102).", rendered.Value);
    }

    [Fact]
    public void The_cause_and_next_step_of_an_incident_follow_a_guest_that_its_summary_does_not_name()
    {
        var opened = new Incident
        {
            Id = "1",
            State = IncidentState.Open,
            Kind = "storage-full",
            Cluster = "lab",
            Target = "storage/nfs",
            Name = "nfs",
            Severity = AlertSeverity.Critical,
            Summary = "nfs is full.",
            Alerts = ["a"],
            OpenedAt = DateTimeOffset.UnixEpoch,
        };
        var diagnosed = opened with { LikelyCause = "db (102) failed with code (100).", NextStep = "Move db (102)." };
        var stored = IncidentMentions.Update(opened, diagnosed, CreateResolver(Web, Db).Cluster);

        var shown = IncidentMentions.Map(stored, text => text.Render(CreateResolver(Web, Db with { Name = "pg" })));

        Assert.Equal(("pg (102) failed with code (100).", "Move pg (102)."), (shown.LikelyCause, shown.NextStep));
    }

    private static GuestResolver CreateResolver(params GuestView[] guests)
    {
        var cluster = new LiveCluster(new("lab", "Lab", Paused: false, ClusterOrigin.Added), 10);
        cluster.Publish(cluster.Unfiltered.View with { Guests = guests });
        return new(cluster, DateTimeOffset.UnixEpoch);
    }
}

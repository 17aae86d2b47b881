using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Watchers;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.Watchers.WatcherRig;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

/// <summary>A watcher that checks in, but could not send an alert.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class FailingWatcherTests
{
    private const string Failing = "The watcher pi cannot send alerts.";

    [Fact]
    public async Task A_watcher_that_cannot_write_is_reported_until_it_can_also_across_a_restart_of_Jarvis()
    {
        await using var rig = await StartAsync();
        await rig.Main.Server.Time.WaitUntilIdleAsync();

        // Permissions would not stop root, but nobody can replace a folder with a file.
        var path = rig.Watcher.GetRequiredService<WatcherFiles>().GetPath("state");
        File.Delete(path);
        Directory.CreateDirectory(path);
        await AssertReportedAsync(rig, "cannot write to its folder");

        await rig.CrashMainAsync(() => Task.CompletedTask);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.DoesNotContain(rig.About(Failing), message => message.IsResolved);

        Directory.Delete(path);
        await AssertResolvedAsync(rig);
    }

    [Fact]
    public async Task A_watcher_whose_alert_no_channel_accepts_is_reported_until_a_retry_succeeds()
    {
        await using var rig = await StartAsync();
        var alert = new Notification
        {
            Thread = "rejected",
            Part = "rejected",
            Kind = NotificationKind.Problem,
            Severity = Severity.Critical,
            Title = "Rejected alert",
            Text = "The webhook rejects this thread.",
            At = rig.Main.Server.Time.GetUtcNow(),
        };
        rig.Webhook.Respond = request => ((string?)request.Body?["thread"] == alert.Thread ? 500 : 200, "{}");

        await rig
            .Watcher.GetRequiredService<WatcherMessenger>()
            .SendAsync(alert, TestContext.Current.CancellationToken);
        await AssertReportedAsync(rig, "No notification channel accepts");

        rig.Webhook.Respond = _ => (200, "{}");
        await AssertResolvedAsync(rig);
    }

    private static async Task AssertReportedAsync(WatcherRig rig, string fault)
    {
        await rig.WaitUntilAsync(() => rig.About(Failing).Count > 0, "the alert");
        var listed = (await rig.SendAsync(HttpMethod.Get, "/api/watchers"))[0];
        Assert.Equal("failing", listed.GetProperty("state").GetString());
        Assert.Contains(fault, listed.GetProperty("fault").GetString(), StringComparison.Ordinal);
    }

    private static async Task AssertResolvedAsync(WatcherRig rig)
    {
        await rig.WaitUntilAsync(() => rig.About(Failing).Any(message => message.IsResolved), "the recovery");
        var listed = (await rig.SendAsync(HttpMethod.Get, "/api/watchers"))[0];
        Assert.Equal("online", listed.GetProperty("state").GetString());
        Assert.Null(listed.GetProperty("fault").GetString());
    }
}

using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.Watchers.WatcherRig;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

/// <summary>Which failures of a channel make the watcher stand in.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class DeliveryFaultTests
{
    private const string Db = "db (102)";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_watcher_delivers_through_a_channel_whose_secrets_Jarvis_has_lost()
    {
        await using var rig = await StartAsync();
        var services = rig.Main.Server.Services;
        var channel = Assert.Single(await services.GetRequiredService<ChannelStore>().ReadAsync(Cancellation));

        var documents = services.GetRequiredService<Documents<ChannelSettings>>();
        await documents.Db.WriteAsync(
            connection =>
            {
                connection.Run("UPDATE secrets SET value = '' WHERE kind = $0", documents.Kind.Name);
                documents.Save(connection, channel.Connection.Settings, forceNewVersion: true);
            },
            Cancellation
        );
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(() => rig.About(Db).Count > 0 && rig.About(Down).Count > 0, "the takeover");

        Assert.Equal($"{Down}: it cannot deliver notifications", rig.About(Down)[0].Title);
        Assert.All(rig.About(Db), message => Assert.True(message.IsFromWatcher));
    }

    [Fact]
    public async Task A_rejected_report_is_not_an_outage()
    {
        const string Title = "Weekly report";
        await using var rig = await StartAsync();
        var services = rig.Main.Server.Services;
        var channel = Assert.Single(await services.GetRequiredService<ChannelStore>().ReadAsync(Cancellation));
        var report = new Notification
        {
            Thread = "report",
            Kind = NotificationKind.Digest,
            Severity = Severity.Info,
            Title = Title,
            Text = "No problems.",
            At = rig.Main.Server.Time.GetUtcNow(),
        };
        rig.Webhook.Respond = request => ((string?)request.Body?["thread"] == report.Thread ? 500 : 200, "{}");

        await services
            .GetRequiredService<NotificationEventConsumer>()
            .EnqueueAsync(aggregator => aggregator.Enqueue(report, channel.Id), null, Cancellation);
        await rig.WaitUntilAsync(() => rig.About(Title).Count > 1, "a retry");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3));

        Assert.DoesNotContain(rig.Messages, message => message.IsFromWatcher);
    }
}

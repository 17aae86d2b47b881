using System.Text.Json;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class SafetyEventTests
{
    private const string Key = "garage door";

    private static readonly Dictionary<string, Notice> Notices = new()
    {
        ["withdrawn"] = Create(NoticeKind.ApprovalDecided),
        ["revoked"] = Create(NoticeKind.ApprovalDecided) with { IsKeyRevoked = true },
        ["limit"] = Create(NoticeKind.RequestLimitReached) with { RequestsPerMinute = 2 },
        ["running"] = Create(NoticeKind.Unrecorded) with
        {
            Tool = "start_vm",
            Run = new(RunState.Running) { Targets = "web" },
        },
        ["ran"] = Create(NoticeKind.Unrecorded) with
        {
            Tool = "start_vm",
            Run = new(RunState.Failed) { Targets = "web" },
        },
        ["reconciled"] = new(NoticeKind.RunEnded, null, Key)
        {
            Tool = "start_vm",
            Run = new(RunState.Failed) { Detail = $"key:{Key} cancelled it." },
        },
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("withdrawn", "An API key of otto withdrew the approval request.")]
    [InlineData("revoked", "An API key of otto was revoked, so its approval request was withdrawn.")]
    [InlineData("limit", "An API key of otto exceeded the limit of 2 approval requests per minute.")]
    [InlineData("running", "An API key of otto is running “Start VM” on web without an audit record.")]
    [InlineData("ran", "An API key of otto ran “Start VM” on web. It ended as Failed")]
    [InlineData("reconciled", "The “Start VM” action failed.")]
    public async Task Only_operators_get_the_name_of_a_key(string notice, string expected)
    {
        var row = await PublishAsync(Notices[notice]);

        var forViewer = EventAudience.Everyone.Filter(row)!.Event;
        var forOperator = new EventAudience("otto", IsOperator: true, IsAdmin: false).Filter(row)!.Event;
        Assert.StartsWith(expected, row.Event.Summary, StringComparison.Ordinal);
        Assert.DoesNotContain("door", row.Event.Summary, StringComparison.Ordinal);
        Assert.Null(forViewer.Data);
        Assert.Contains(Key, NoticeEventData.GetSummary(forOperator), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_notification_of_the_request_limit_names_the_key()
    {
        var notification = NotificationFactory.FromEvent(await PublishAsync(Notices["limit"]));

        Assert.Contains(Key, notification?.Title, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_withdrawal_resolves_the_notification_of_its_request()
    {
        var notification = NotificationFactory.FromEvent(await PublishAsync(Notices["withdrawn"]))!;

        Assert.Equal(
            (true, "An API key of otto withdrew the approval request."),
            (notification.IsResolved, notification.Title)
        );
    }

    [Fact]
    public void A_viewer_gets_the_action_of_a_request_without_its_data()
    {
        var data = new ApprovalEventData("Stop web (100).", Key, null, "lab", "guest/100", DateTimeOffset.UnixEpoch);
        var request = EventLogFixture.CreateEvent("Reworded.", "approval.asked") with
        {
            Data = JsonSerializer.SerializeToElement(data, JsonSerializerOptions.Web),
        };

        var row = EventAudience.Everyone.Filter(new(1, DateTimeOffset.UnixEpoch, request))!;

        Assert.Null(row.Event.Data);
        Assert.Equal("Stop web (100).", ApprovalEventData.ReadAction(row));
    }

    private static Notice Create(NoticeKind kind) =>
        new(kind, "id", $"Reworded, by {Key}") { Actor = $"key:{Key}", Person = "otto" };

    private static async Task<EventRow> PublishAsync(Notice notice)
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await using var services = new ServiceCollection().BuildServiceProvider();
        var publisher = new SafetyEventPublisher(
            fixture.Log,
            new(services, new()),
            new(),
            NullLogger<SafetyEventPublisher>.Instance
        );
        publisher.Publish(notice);
        await fixture.AppendAsync(1);

        var rows = await fixture.Log.ReadAfterAsync(0, 10, Cancellation);
        return Assert.Single(rows, row => row.Event.Type.Split('.')[0] is "approval" or "run" or "safety");
    }
}

using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Assistant)]
public sealed class ReminderToolsTests
{
    [Fact]
    [CoversTools("set_reminder", "list_reminders", "cancel_reminder")]
    public async Task Reminder_is_sent_once_when_due_unless_it_was_cancelled()
    {
        await using var phone = await FakeWebhookServer.StartAsync();
        await using var rig = await ToolRig.StartAsync();
        await rig.SendAsync(
            JsonSerializer.Serialize(
                new
                {
                    kind = "webhook",
                    name = "Phone",
                    values = new { url = phone.Address },
                }
            ),
            path: "/api/notifications/channels"
        );
        var now = rig.Cluster.Server.Time.GetUtcNow();

        foreach (var (text, minutes) in new[] { ("Look after the tape", 12), ("Never mind", 10) })
        {
            await rig.ReadAsync("set_reminder", new { text, at = $"{now.AddMinutes(minutes):yyyy-MM-ddTHH:mm:ssZ}" });
        }

        var all = (await rig.ReadAsync("list_reminders")).GetProperty("items");
        Assert.Equal(
            ["Never mind", "Look after the tape"],
            all.EnumerateArray().Select(r => r.GetProperty("text").GetString())
        );
        await rig.ReadAsync("cancel_reminder", new { id = all[0].GetProperty("id").GetInt64() });
        // Clock jumps also trigger monitor notifications, so filter by title.
        IReadOnlyList<string> GetSentReminders() =>
            [
                .. phone
                    .Requests.Select(h => $"{h.Body!["title"]}")
                    .Where(t => t.StartsWith("Reminder", StringComparison.Ordinal)),
            ];
        Assert.Empty(GetSentReminders());

        // Advance in small steps, because the scheduler ticks once a minute. The session expires meanwhile.
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (GetSentReminders().Count == 0)
        {
            Assert.False(timeout.IsCancellationRequested, "No reminder was sent.");
            await rig.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(10));
        }

        Assert.Equal("Reminder: Look after the tape", Assert.Single(GetSentReminders()));
        Assert.True(rig.Cluster.Server.Time.GetUtcNow() >= now.AddMinutes(12));
        var bearer = (await rig.Cluster.Server.SignInAsync()).Access;
        Assert.Empty((await rig.ReadAsync("list_reminders", bearer: bearer)).GetProperty("items").EnumerateArray());
        var (status, late) = await rig.CallAsync(
            "set_reminder",
            new { text = "Too late", at = $"{now:yyyy-MM-ddTHH:mm:ssZ}" },
            bearer: bearer
        );
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, late.GetProperty("code").GetString()));
    }
}
